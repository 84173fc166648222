/** The only part of the prover that touches TLC's classes. Each copy of TLC loads it again. */
package dev.quorate.prover.isolated;
