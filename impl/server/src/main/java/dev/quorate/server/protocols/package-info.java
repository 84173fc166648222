/**
 * The protocols that a server can run, and how their states and messages become bytes. Start with
 * {@link dev.quorate.server.protocols.SupportedProtocols}.
 */
@NullMarked
package dev.quorate.server.protocols;

import org.jspecify.annotations.NullMarked;
