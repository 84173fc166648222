package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.values.Descriptions;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.engine.Frame.Binding;
import dev.quorate.checker.engine.SpecGraph.Call;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the {@link Branch}es of a next-state relation in the state of a frame, also past the guards that are false. */
final class Walk {
    private final Frame frame;
    private final Visitor visitor;
    private int unreachedLeft;
    private boolean isOver;

    /** The calls that it gets lead from the relation itself to the innermost action. */
    interface Visitor {
        /** Returns whether to go on. */
        boolean step(List<Call> calls, int[] next);

        /** Whether it wants to hear of the actions in a part that a condition keeps out. */
        default boolean wantsUnreached(Branch branch) {
            return false;
        }

        /**
         * An action has got its arguments.
         *
         * @param isReached whether the conditions around it hold, or its arguments are the same in all states
         */
        default void entered(List<Call> calls, Branch.Body body, @Nullable Binding names, boolean isReached) {}

        /** A formula that has no name of its own is about to be tried. */
        default void tried(List<Call> calls) {}

        /** Some values of a quantifier are left out. */
        default void leftOut(Branch.Exists exists, boolean isHuge) {}
    }

    /** @param isAllowed whether all conditions on the way hold */
    private record Position(
            List<Call> calls,
            List<Branch.Body> bodies,
            @Nullable Binding names,
            boolean isAllowed) {
        Position with(Binding inner) {
            return new Position(calls, bodies, inner, isAllowed);
        }
    }

    private Walk(Frame frame, Visitor visitor) {
        this.frame = frame;
        this.visitor = visitor;
    }

    static void through(Branch root, Frame frame, Visitor visitor) {
        new Walk(frame, visitor).visit(root, new Position(List.of(), List.of(), null, true));
    }

    private void visit(Branch branch, Position at) {
        if (at.isAllowed && !isOver) {
            follow(branch, at);
        } else if (!at.isAllowed && visitor.wantsUnreached(branch)) {
            // The guard may protect an expression such as Head(queue). Then this state has no arguments for the call.
            frame.attempt(() -> follow(branch, at), false);
        }
    }

    /** Returns whether the walk goes on. */
    private boolean follow(Branch branch, Position at) {
        switch (branch) {
            case Branch.Leaf leaf -> leaf(leaf, at);
            case Branch.Alternatives(List<Branch> all) -> all.forEach(part -> visit(part, at));
            case Branch.Exists exists -> exists(exists, at);
            case Branch.If(int condition, Branch then, Branch otherwise) -> {
                boolean holds = at.isAllowed && frame.holds(condition);
                visitIf(holds, then, at);
                visitIf(!holds, otherwise, at);
            }
            // A conjunct with primes may protect the guard. If its failure counts, the leaf meets it again.
            case Branch.Guarded(int guard, Branch body) ->
                visitIf(at.isAllowed && frame.attempt(() -> frame.holds(guard), true), body, at);
            case Branch.Use use -> use(use, at);
        }
        return !isOver;
    }

    private void visitIf(boolean condition, Branch branch, Position at) {
        if (condition || !at.isAllowed) {
            visit(branch, at);
        } else {
            unreachedLeft = SpecGraph.MOST_UNREACHED;
            visit(branch, new Position(at.calls, at.bodies, at.names, false));
        }
    }

    private void leaf(Branch.Leaf leaf, Position at) {
        if (at.isAllowed) {
            visitor.tried(at.calls);
            isOver = !frame.generate(leaf.successors(), at.calls.getLast(), next -> visitor.step(at.calls, next));
        }
    }

    private void exists(Branch.Exists exists, Position at) {
        int whole = frame.run(exists.set());
        boolean isHuge = !at.isAllowed && Descriptions.isHuge(frame.values, whole);
        if (isHuge) {
            // It may be infinite, and then cannot be listed at all.
            visitor.leftOut(exists, true);
        }
        boolean isLimited = isHuge || (!at.isAllowed && !exists.isConstant());
        int set = Listing.enumerable(frame.values, whole);
        for (int i = 0, size = Listing.length(frame.values, set); i < size && !isOver; i++) {
            if (!isLimited) {
                unreachedLeft = SpecGraph.MOST_UNREACHED;
            } else if (--unreachedLeft < 0) {
                visitor.leftOut(exists, size > SpecGraph.MOST_UNREACHED);
                return;
            }
            visit(exists.body(), at.with(frame.bind(at.names, exists.slot(), Listing.element(frame.values, set, i))));
        }
    }

    private void use(Branch.Use use, Position at) {
        Branch.Body body = use.body();
        if (!at.isAllowed && at.bodies.contains(body)) {
            // Without its guards, a recursion need not end.
            return;
        }
        List<Value> arguments = new ArrayList<>(use.arguments().size());
        use.arguments().forEach(argument -> arguments.add(frame.tree(frame.run(argument))));
        List<Call> calls = appended(at.calls, new Call(use.action(), List.copyOf(arguments)));
        Binding names = body.parameters.isEmpty() ? at.names : frame.bind(at.names, body.parameters, use.arguments());
        visitor.entered(calls, body, names, at.isAllowed || use.isConstant());
        visit(body.branch, new Position(calls, appended(at.bodies, body), names, at.isAllowed));
        if (!body.parameters.isEmpty()) {
            frame.restore(at.names);
        }
    }

    private static <T> List<T> appended(List<T> first, T last) {
        List<T> all = new ArrayList<>(first);
        all.add(last);
        return List.copyOf(all);
    }
}
