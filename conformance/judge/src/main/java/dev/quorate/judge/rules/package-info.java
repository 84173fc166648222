/**
 * The rules of Raft as Java code. {@code RaftRules} has the actions and guards of the spec
 * with that name. Its {@link dev.quorate.judge.rules.Monitor} turns what nodes report into these actions.
 *
 * <p>{@code MirrorsTest} compares both with the spec, as TLC evaluates it. It overrides the actions to watch a monitor,
 * so their class is not final.
 */
package dev.quorate.judge.rules;
