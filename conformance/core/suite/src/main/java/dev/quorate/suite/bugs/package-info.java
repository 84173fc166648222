/** Lets the checks look for planted bugs, and records what each finds. Start at {@code BugChecks}. */
package dev.quorate.suite.bugs;
