/**
 * The rules of each protocol as Java code. A class such as {@code RaftRules} has the actions and guards of the spec
 * with that name. Its {@link dev.quorate.conformance.judge.rules.Monitor} turns what nodes report into these actions.
 *
 * <p>{@code MirrorsTest} compares both with the spec, as TLC evaluates it. It overrides the actions to watch a monitor,
 * so their classes are not final.
 */
package dev.quorate.conformance.judge.rules;
