/** Whole checks of code: against a model ({@code CodeChecks}), and in a simulation ({@code Simulated}). */
package dev.quorate.harness.check;
