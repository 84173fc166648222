/**
 * A server of a replicated key-value store. Start with {@link dev.quorate.server.Server}, which runs one replica with
 * its disk and network, and answers clients. {@code docs/server-design.md} explains how the parts work together.
 */
@NullMarked
package dev.quorate.server;

import org.jspecify.annotations.NullMarked;
