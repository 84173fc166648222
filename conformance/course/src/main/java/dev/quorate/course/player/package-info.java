/**
 * Answers "What if?" on the page of a trace: what a protocol does if a message is lost, a node crashes, or a client asks
 * for something else. Start at {@link dev.quorate.course.player.Scenario}.
 */
package dev.quorate.course.player;
