/** What both state machines remember of silent clients, so that a new leader need not time them from the start. */
package dev.quorate.silence;
