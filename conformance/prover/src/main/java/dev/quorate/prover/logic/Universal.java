package dev.quorate.prover.logic;

import java.util.List;
import java.util.Set;

/**
 * A formula that begins with "for all".
 *
 * @param name the constant that stands for it
 * @param terms its parts that have no bound variables, and are no formulas
 * @param instances what z3 knows of it
 * @param tried the values of the variables in these
 */
record Universal(Term name, Term formula, Set<Term> terms, List<Term> instances, Set<List<Term>> tried) {}
