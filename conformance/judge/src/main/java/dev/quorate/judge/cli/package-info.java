/** The commands {@code judge} and {@code exercise}. */
package dev.quorate.judge.cli;
