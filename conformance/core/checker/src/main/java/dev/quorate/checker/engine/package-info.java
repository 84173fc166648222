/**
 * Model-checks specs with the same results as TLC, but faster: it evaluates each local step only once.
 *
 * <p>Start at {@link dev.quorate.checker.engine.StepEngine}.
 *
 * <p>These are all caches and shortcuts, each with the reason why it cannot change a result. A <i>cell</i> is a
 * variable, or a part of one such as {@code nodes[n1]}. A new shortcut needs new shapes in the tests' {@code
 * SpecGenerator}.
 *
 * <ul>
 *   <li>{@code Memo}: the result of an evaluation. The key is every part that the evaluation saw. It cannot see any
 *       other.
 *   <li>{@code ReadTracker}: reveal a part where an earlier evaluation has needed one. A wrong guess only adds a part
 *       to the key.
 *   <li>{@code ReadTracker}: show one field of a record. The other fields stay hidden. If the records of a cell differ
 *       in their fields, the search starts again with whole cells.
 *   <li>{@code ReadTracker}: answer {@code x' = x} without showing {@code x}. The answer is in the key. If TLC cannot
 *       compare the two values, it gets to see them.
 *   <li>{@code HiddenSet}: add, remove, count or look for elements of a hidden set. Each answer is in the key. If TLC
 *       cannot compare the elements, or there are 100,000, the search starts again with whole sets.
 *   <li>{@code FunctionTable}, {@code HiddenFunction}: a function whose domain changes is a set of pairs. {@code f[x]},
 *       {@code EXCEPT}, {@code @@} and the operators of {@code Bags} read single pairs. Each pair that is read or
 *       replaced is in the key. Any other use reveals the whole function.
 *   <li>{@code Filter}: a quantifier sees only the elements that can matter. An element is left out only if TLC can
 *       tell with the whole state hidden that it does not matter. The others are in the key.
 *   <li>{@code Layout}: one cell for each argument of a function, also of a function in it, and for each field of a
 *       record. If the domain ever changes, the search starts again with one cell.
 *   <li>{@code Relation}: one branch for each disjunct and each value of {@code \E}. TLC splits an action in the same
 *       way and order. The branches for a value depend on nothing else, because their other arguments are constants.
 *   <li>{@code Relation}: split {@code (A \/ B) /\ C} into {@code A /\ C} and {@code B /\ C}. TLC continues with {@code
 *       C} after each disjunct, too.
 *   <li>{@code Relation}: leave out constant conjuncts. Only if TLC can evaluate them without a state, and they assign
 *       nothing; only at the start of a conjunction; and only if TLC continues exactly once after them, or never.
 *   <li>{@code Relation}: evaluate a guard on its own. It is the first conjunct, has no primes, and is a comparison, so
 *       TLC continues at most once after it.
 *   <li>{@code EngineMode}: evaluate a {@code LET} around an action once. The value is kept with the states that it was
 *       computed in, like an operator's argument. As a part of the action, the definition is evaluated again.
 *   <li>{@code Formula}: one conjunct for each {@code /\} and each value of {@code \A}. They are evaluated in TLC's
 *       order. A bound counts as constant only if it can be evaluated with everything hidden.
 *   <li>{@code Formula}: one conjunct for each element of a set variable. The variable is found by its declaration,
 *       after all substitutions.
 *   <li>{@code Formula}: one conjunct for each cell of {@code v} in {@code v \in [S -> T]}. Only if the set is
 *       constant, and {@code S} is the domain that {@code v} keeps.
 *   <li>{@code Formula}, {@code StateRules}: skip a conjunct if a step changes no cell that it reads. It was evaluated
 *       before the step, or on another such step, and would see the same.
 *   <li>{@code StateRules}: all invariants, or all constraints, hold. The key has the value of every cell that they
 *       have read. It is compared in full, and dropped when they read another cell.
 *   <li>{@code StepRules}: all action properties hold. The same, for both states. A cell counts as "only compared" if
 *       the whole cell was compared, not a field.
 *   <li>{@code Liveness}: {@code ENABLED} from the remembered steps. Only if the subscript is a tuple of variables, and
 *       no instance substitutes anything that action or subscript use. TLC may report an error in {@code Q} of a guard
 *       {@code P \/ Q} whose {@code P} is true, or after the witness of an {@code \E}, and the engine does not.
 *   <li>{@code Liveness}: evaluate an action only on steps that a cycle may use. The verdict is the same for any value
 *       on other steps. But TLC would report an error there, and the engine does not.
 *   <li>{@code ValueTable}, {@code FoundStates}: one number for each value, one entry for each state. They are told
 *       apart by 64-bit fingerprints, with the same risk as in TLC.
 *   <li>{@code Layout}: update a state's fingerprint after a step. It is a sum over the cells, once for each renaming.
 *   <li>{@code Layout}: no representatives while no renaming changes what the {@code VIEW} hides. If one does, the
 *       search starts again with them.
 *   <li>{@code Level}: several workers. They only read the graph. Their findings and errors are handed on in the order
 *       of the states.
 *   <li>{@code BlockWorker}: on Spark, write equal successors once. Only within one chunk of one task, so a repeated
 *       task writes the same.
 *   <li>{@code Representatives}: the renamings that make the first variable smallest. The key is that variable's value.
 *   <li>{@code SyntaxTrees}: parse a module once for all models. The key is its text. Each model gets a copy of the
 *       tree, and TLC meets the names in the same order.
 *   <li>{@code ResultCache}: the result of a whole check. The key has the configuration, all modules, the expected
 *       result, TLC, who searches, and Quorate's classes. A model with Java overrides, or one that reads files or the
 *       time, is never cached.
 * </ul>
 *
 * <p>Some of these evaluate an expression where TLC would not. {@code Speculation} ends such an evaluation if it takes
 * long, and the engine then does without the shortcut in that place.
 */
package dev.quorate.checker.engine;
