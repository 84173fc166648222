/** Proves the invariants of a TLA+ spec for any size. {@link dev.quorate.prover.Prover} is the entry. */
package dev.quorate.prover;
