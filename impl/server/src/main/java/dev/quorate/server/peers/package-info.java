/**
 * Carries messages between servers, over TCP or TLS. Start with {@link dev.quorate.server.peers.Transport}.
 *
 * <p>A message is an array of bytes. This package does not know what it means. {@code FrameDecoder} has the format on
 * the wire, {@code Hello} is the first message on a connection, and {@code Admission} decides whom to accept.
 *
 * <p>Each server opens a connection to every other server and sends only on the connections that it opened. Messages on
 * one connection arrive in order. Messages may be lost, and are not sent again.
 *
 * <p>Everything that another machine can cause has a limit, in {@link dev.quorate.server.peers.TransportLimits}: for
 * example the size of a message, the length of a queue and the number of connections.
 */
@NullMarked
package dev.quorate.server.peers;

import org.jspecify.annotations.NullMarked;
