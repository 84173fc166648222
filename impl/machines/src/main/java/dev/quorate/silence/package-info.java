/** What both state machines remember of silent clients, so that a new leader need not time them from the start. */
@NullMarked
package dev.quorate.silence;

import org.jspecify.annotations.NullMarked;
