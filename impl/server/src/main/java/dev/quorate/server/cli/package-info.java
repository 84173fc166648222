/** The commands that run, use and manage a cluster. Start with {@link dev.quorate.server.cli.ServerCommands}. */
package dev.quorate.server.cli;
