/** Puzzles: scenarios with a planted bug, in which a reader has a few moves to violate a property. */
package dev.quorate.suite.puzzles;
