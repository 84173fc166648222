/** What the prover knows of a spec: its formulas with all definitions expanded, and TLC's opinion on concrete states. */
package dev.quorate.prover.spec;
