/**
 * The interfaces and types that all protocols share. Start with {@link dev.quorate.core.Protocol}: a protocol is a pure
 * function that takes a node's state and an event, and returns the next state and the messages to send.
 */
@NullMarked
package dev.quorate.core;

import org.jspecify.annotations.NullMarked;
