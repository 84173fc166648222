/**
 * Makes small changes in specs and in Java code, to measure what the checks notice. Start at
 * {@link dev.quorate.mutants.Mutation}.
 */
package dev.quorate.mutants;
