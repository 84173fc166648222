/** The command {@code prove}, and the proofs of {@code verify}. */
package dev.quorate.prover.cli;
