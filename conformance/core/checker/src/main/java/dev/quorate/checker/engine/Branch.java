package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.code.Slot;
import java.util.List;

/**
 * A part of the next-state relation, as far as it leads to named actions. The numbers are terms of a {@link Frame}.
 *
 * <p>A part is <i>constant</i> if neither its values nor those around it depend on the state, and it is in no IF.
 */
sealed interface Branch {
    /** A formula that leads to no further action. Its term includes the conjuncts around it. */
    record Leaf(int successors) implements Branch {}

    record Alternatives(List<Branch> all) implements Branch {}

    /** A quantifier, with the names of the first actions that it leads to. */
    record Exists(Slot slot, int set, boolean isConstant, Branch body, List<String> actions) implements Branch {}

    record If(int condition, Branch then, Branch otherwise) implements Branch {}

    /** A conjunct, with the conjuncts before it that have no primes. */
    record Guarded(int guard, Branch body) implements Branch {}

    /** The use of a named action. */
    record Use(SpecGraph.Action action, List<Integer> arguments, boolean isConstant, Body body) implements Branch {}

    /** The definition of an action. That of a recursive one contains itself, so it is completed later. */
    final class Body {
        /** Empty unless it is recursive: other bodies have their arguments inlined. */
        final List<Slot> parameters;

        Branch branch = new Alternatives(List.of());
        Choice choice = new Choice.All(List.of());

        Body(List<Slot> parameters) {
            this.parameters = parameters;
        }
    }
}
