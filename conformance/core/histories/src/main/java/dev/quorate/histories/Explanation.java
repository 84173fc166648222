package dev.quorate.histories;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains in words why an operation fits nowhere: who wrote what it read, and what replaced that value before.
 *
 * @param <S> the states of the object
 */
final class Explanation<S> {
    private static final int SHOWN = 3;

    private final Timeline<S> timeline;
    private final LinearizationSearch.Dead<S> dead;
    private final RecordedOperation stuck;
    private final List<String> story = new ArrayList<>();

    /** The operations that the explanation needs. */
    private final List<RecordedOperation> involved = new ArrayList<>();

    private Explanation(Timeline<S> timeline, LinearizationSearch.Dead<S> dead) {
        this.timeline = timeline;
        this.dead = dead;
        stuck = timeline.operation(~timeline.event(dead.at()));
    }

    /**
     * Explains a search that found no linearization.
     *
     * @param order the operations that could be placed, in the order in which they took effect
     * @param limit the limit that stopped the search; empty if the history is not linearizable
     */
    static <S> Finding of(
            Timeline<S> timeline,
            LinearizationSearch.Dead<S> dead,
            List<RecordedOperation> order,
            Optional<String> limit) {
        return new Explanation<>(timeline, dead).finding(order, limit);
    }

    private Finding finding(List<RecordedOperation> order, Optional<String> limit) {
        List<String> why = limit.isPresent() ? List.of() : why(order);
        if (limit.isPresent()) {
            story.add("the search reached %s at line %d".formatted(limit.get(), stuck.returnedLine()));
        } else {
            story.add(named(stuck) + " fits nowhere");
            story.addAll(why);
        }
        story.add("the search placed %,d of %,d operations; then the object %s"
                .formatted(dead.placed(), timeline.size(), timeline.model().describe(dead.state())));
        if (limit.isEmpty()) {
            stillOpen();
        }
        return new Finding(dead.placed(), timeline.size(), stuck, involved, why, story);
    }

    /** Says where the result of the operation comes from, and why it is wrong. */
    private List<String> why(List<RecordedOperation> order) {
        ObjectModel<S> model = timeline.model();
        Effect<S> effect = model.effect(stuck);
        List<S> states = new ArrayList<>();
        List<RecordedOperation> updates = new ArrayList<>();
        S state = model.initial();
        for (RecordedOperation operation : order) {
            S after = model.effect(operation).apply(state).orElse(state);
            if (!model.effect(operation).observes()) {
                updates.add(operation);
                states.add(after);
            }
            state = after;
        }
        for (int i = states.size() - 1; i >= 0; i--) {
            if (effect.apply(states.get(i)).isPresent()) {
                involved.add(updates.get(i));
                List<String> why = new ArrayList<>();
                why.add("%s made this result possible".formatted(named(updates.get(i))));
                if (i == states.size() - 1) {
                    why.add("but then an operation that had to come first would not fit");
                } else {
                    replaced(updates.get(i + 1), states.get(i + 1), order, why);
                }
                return why;
            }
        }
        if (effect.apply(model.initial()).isEmpty()) {
            return unexplained(updates);
        }
        List<String> why = new ArrayList<>(List.of("this was right at the start"));
        if (!updates.isEmpty()) {
            replaced(updates.get(0), states.get(0), order, why);
        }
        return why;
    }

    /** Explains a result that fits no state that the object has had. */
    private List<String> unexplained(List<RecordedOperation> updates) {
        List<String> why =
                new ArrayList<>(List.of("no operation that could have taken effect before explains this result"));
        for (RecordedOperation update : updates) {
            if (update.argument().equals(stuck.result()) && !stuck.result().equals(Datum.nil())) {
                involved.add(update);
                why.add("the value comes from " + named(update));
                break;
            }
        }
        return why;
    }

    /**
     * Says what replaced the value. If a guarantee with a name of its own is violated, too, names it: the session
     * guarantees of Terry et al. (1994), or that acknowledged writes are not lost.
     *
     * @param state the state after {@code next}
     */
    private void replaced(RecordedOperation next, S state, List<RecordedOperation> order, List<String> why) {
        involved.add(next);
        boolean isBefore = next.returnedAt() < stuck.invokedAt();
        why.add("then %s replaced it%s"
                .formatted(named(next), isBefore ? ", and had ended before this operation began" : ""));
        ObjectModel<S> model = timeline.model();
        if (!model.effect(stuck).observes()) {
            return;
        }
        Optional<RecordedOperation> seen = order.subList(order.indexOf(next) + 1, order.size()).stream()
                .filter(operation -> operation.process() == stuck.process()
                        && model.effect(operation).observes())
                .findFirst();
        if (next.process() == stuck.process()) {
            why.add("this violates read your writes: both are of process " + stuck.process());
        } else if (seen.isPresent()) {
            involved.add(seen.get());
            why.add("this violates monotonic reads: before, %s saw a newer state".formatted(named(seen.get())));
        } else if (isBefore
                && timeline.operations().stream()
                        .noneMatch(operation -> operation.returnedAt() > next.invokedAt()
                                && operation.outcome() == Outcome.OK
                                && model.effect(operation).observes()
                                && model.effect(operation).apply(state).isPresent())) {
            why.add("no read has ever returned what that operation wrote: an acknowledged write was lost");
        }
    }

    /** A long result is cut off, so that a report still has room for the line numbers. */
    private static String named(RecordedOperation operation) {
        return "%s (%s)".formatted(operation.toString().replaceFirst("(?s)^(.{100}).+", "$1…"), operation.lines());
    }

    private void stillOpen() {
        list(
                "at the same time, these do not fit either",
                dead.open().stream()
                        .filter(operation ->
                                timeline.effect(operation).apply(dead.state()).isEmpty())
                        .map(timeline::operation)
                        .filter(operation -> !operation.equals(stuck))
                        .map(Explanation::named)
                        .toList());
        List<String> pending = new ArrayList<>();
        for (int i = timeline.pendingCount() - 1; i >= 0; i--) {
            if (timeline.calledAt(timeline.pending(i)) < dead.at()) {
                pending.add(named(timeline.operation(timeline.pending(i))));
            }
        }
        list("no earlier operation with an unknown outcome helps", pending);
    }

    private void list(String what, List<String> operations) {
        if (!operations.isEmpty()) {
            story.add("%s: %s%s"
                    .formatted(
                            what,
                            String.join(", ", operations.subList(0, Math.min(SHOWN, operations.size()))),
                            operations.size() > SHOWN ? " and %,d more".formatted(operations.size() - SHOWN) : ""));
        }
    }
}
