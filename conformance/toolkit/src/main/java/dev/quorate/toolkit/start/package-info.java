/** Writes the project with which a new user begins: {@code quorate init}. */
package dev.quorate.toolkit.start;
