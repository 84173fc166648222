/** The command {@code init}. */
package dev.quorate.toolkit.cli;
