package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.front.Disjuncts;
import java.util.List;

/**
 * How far a search has come.
 *
 * @param queue the states that are not expanded yet
 * @param actions the initial predicate, and then the actions
 * @param behaviours those that a simulation has begun. It counts only these and the generated states
 */
public record Statistics(long generated, long distinct, long queue, int depth, List<Count> actions, long behaviours) {
    /** The states that an action has generated, and how many of them were new. */
    public record Count(Disjuncts.Label action, long generated, long distinct) {}
}
