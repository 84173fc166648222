/**
 * What a server does between its clients and the replicated log: it forwards writes, confirms reads, and lets sessions
 * expire. Start at {@link dev.quorate.forwarding.Forwarding}.
 */
@NullMarked
package dev.quorate.forwarding;

import org.jspecify.annotations.NullMarked;
