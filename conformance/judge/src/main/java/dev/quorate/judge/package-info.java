/**
 * Judges anybody's Raft by the rules that every implementation must keep.
 *
 * <p>{@link dev.quorate.judge.Judge} is the entry. A {@code JudgedRun} steps a cluster of adapters, and
 * its {@code Referee} watches. {@code Swarm} and {@code Episodes} choose the faults, and {@code Recovery} ends them.
 * {@code Search} repeats that and groups the failures, and {@code Examination} shrinks each and looks for its harm.
 */
package dev.quorate.judge;
