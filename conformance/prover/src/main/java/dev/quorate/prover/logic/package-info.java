/** First-order logic with integers: terms, their meaning in a finite structure, and z3. It knows nothing of specs. */
package dev.quorate.prover.logic;
