/**
 * The {@code quorate} commands that check specs and code.
 *
 * <p>Each command is one class, which parses options and prints results. The work is done in other packages. Start at
 * {@link dev.quorate.suite.cli.Quorate}.
 */
package dev.quorate.suite.cli;
