/** The commands that run, use and manage a cluster. Start with {@link dev.quorate.server.cli.ServerCommands}. */
@NullMarked
package dev.quorate.server.cli;

import org.jspecify.annotations.NullMarked;
