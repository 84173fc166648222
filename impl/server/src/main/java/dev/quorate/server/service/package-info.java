/**
 * A cluster, as the front end for a client protocol sees it. {@link dev.quorate.server.service.ReplicatedService} is what it uses,
 * and {@link dev.quorate.server.service.ClientMachine} what the protocol decides. The rules are those of
 * {@link dev.quorate.forwarding.Forwarding}.
 */
@NullMarked
package dev.quorate.server.service;

import org.jspecify.annotations.NullMarked;
