/**
 * The exercise in which a student writes a Raft. Start at {@link dev.quorate.suite.exercise.Grader}. The files that the
 * student begins with are resources of this package.
 */
package dev.quorate.suite.exercise;
