/**
 * The exercise in which a student writes a Raft. Start at {@link dev.quorate.judge.exercise.Grader}. The files that the
 * student begins with are resources of this package.
 */
package dev.quorate.judge.exercise;
