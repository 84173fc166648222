/** Bugs of the server and its state machines. Start at {@code ServerBugs}. */
package dev.quorate.conformance.server.bugs;
