/** The commands and options that test whole servers. Start at {@code ServerPart}. */
package dev.quorate.conformance.server.cli;
