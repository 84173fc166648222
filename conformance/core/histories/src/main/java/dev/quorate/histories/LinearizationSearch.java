package dev.quorate.histories;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Searches for a linearization of one object's history: an order of the operations in which each takes effect between
 * its call and its return, and the object gives the recorded results.
 *
 * <p>This is the algorithm of Wing and Gong (1993) with the memoization of Lowe (2017). It places one of the operations
 * that may come first, continues with the rest, and backtracks if none fits. A configuration that was visited before is
 * not searched again.
 *
 * <p>A configuration is the first return whose operation is not placed yet, plus the set of open operations that are
 * already placed. Everything that returned earlier is placed; nothing that is called later is. So a configuration takes
 * only a few words, and the search needs memory in proportion to the length of the history.
 *
 * <p>Four rules prune equivalent orders:
 *
 * <ul>
 *   <li>A read that fits is placed at once. It changes nothing, so moving it forward never hurts.
 *   <li>If no operation needs the state that an open update creates, the update is placed at the latest just before the
 *       next operation that replaces the state. Nobody can tell the difference.
 *   <li>A pending operation (one that never returns) is placed only if the next operation needs it. If the next
 *       operation replaces the state, or also fits the state before, the pending one can be left out.
 *   <li>Of several pending operations with the same effect, the one called first is placed first.
 * </ul>
 *
 * @param <S> the states of the object
 */
final class LinearizationSearch<S> {
    private final Timeline<S> timeline;
    private final Budget budget;
    private final Memory memory = new Memory();
    private final Deque<Frame<S>> path = new ArrayDeque<>();

    // The current configuration.
    private int at;
    private final long[] done;
    private final int[] occupant;
    private long[] pendingDone;
    private int pendingOpen;
    // Null if the object may be in any state.
    private S state;
    private final int[] order;
    private int placed;
    // The order of the furthest dead end, and how much of it the current order shares. Copying only the rest keeps the
    // cost in proportion to the search.
    private final int[] furthestOrder;
    private int shared;

    private long configurations;
    private long steps;
    private Optional<Dead<S>> furthest = Optional.empty();

    /** A configuration on the current path, with the continuation that was tried last. */
    private static final class Frame<S> {
        final int at;
        final long[] done;
        final long[] pendingDone;
        final int pendingOpen;
        final S state;
        final int placed;
        int tried = -1;
        int[] candidates;
        boolean pendingAdded;

        Frame(LinearizationSearch<S> search) {
            at = search.at;
            done = search.done.clone();
            pendingDone = search.pendingDone;
            pendingOpen = search.pendingOpen;
            state = search.state;
            placed = search.placed;
        }
    }

    /**
     * A configuration in which no operation could be placed. {@code open} lists the operations that were open there.
     */
    record Dead<S>(int at, int placed, S state, List<Integer> open) {}

    /** A search that starts in the model's initial state. */
    LinearizationSearch(Timeline<S> timeline, Budget budget) {
        this(timeline, budget, Optional.of(timeline.model().initial()));
    }

    /**
     * A search that starts in a given state. If there is none, the object may be in any state, until an operation
     * reveals it.
     */
    LinearizationSearch(Timeline<S> timeline, Budget budget, Optional<S> first) {
        this.timeline = timeline;
        this.budget = budget;
        done = Bits.empty(timeline.slots());
        occupant = new int[timeline.slots()];
        Arrays.fill(occupant, -1);
        pendingDone = Bits.empty(timeline.pendingCount());
        state = first.orElse(null);
        order = new int[timeline.size()];
        furthestOrder = new int[timeline.size()];
    }

    /**
     * Runs the search until there is an answer or a limit is reached. After a limit was raised, it can be called again
     * to continue.
     */
    Verdict run() {
        if (!path.isEmpty()) {
            return resume();
        }
        settle();
        if (at == timeline.events()) {
            return Verdict.YES;
        } else if (!enter()) {
            noteDeadEnd();
            return Verdict.UNKNOWN;
        }
        return resume();
    }

    private Verdict resume() {
        while (!path.isEmpty()) {
            if (!budget.allows(++steps)) {
                noteDeadEnd();
                return Verdict.UNKNOWN;
            }
            Frame<S> frame = path.getLast();
            Optional<Integer> next = next(frame);
            if (next.isEmpty()) {
                noteDeadEnd();
                path.removeLast();
                continue;
            }
            Effect<S> effect = timeline.effect(next.get());
            Optional<S> after = state == null ? fromAny(effect) : effect.apply(state);
            if (after.isEmpty() && state != null) {
                continue;
            }
            if (effect.kind() == Effect.Kind.REPLACES) {
                hideUnread(next.get());
            }
            place(next.get());
            state = after.orElse(null);
            settle();
            if (at == timeline.events()) {
                return Verdict.YES;
            } else if (memory.add(at, done.clone(), Optional.ofNullable(state), pendingDone) && !enter()) {
                noteDeadEnd();
                return Verdict.UNKNOWN;
            }
        }
        return Verdict.NO;
    }

    /** How many configurations are remembered. */
    long configurations() {
        return configurations;
    }

    /** The dead end that the search reached latest in the history. */
    Optional<Dead<S>> furthest() {
        return furthest;
    }

    /**
     * The operations in the order in which they took effect. If there is no linearization, this is the order that leads
     * to the furthest dead end.
     */
    List<RecordedOperation> order() {
        boolean isComplete = at == timeline.events();
        return Arrays.stream(
                        isComplete ? order : furthestOrder,
                        0,
                        isComplete ? placed : furthest.map(Dead::placed).orElse(0))
                .mapToObj(timeline::operation)
                .toList();
    }

    private boolean enter() {
        configurations++;
        path.addLast(new Frame<>(this));
        return budget.takeConfiguration();
    }

    /** The next operation to try from this configuration. Backtracks to the configuration first. */
    private Optional<Integer> next(Frame<S> frame) {
        if (frame.tried >= 0) {
            back(frame);
        }
        if (frame.candidates == null) {
            frame.candidates = openUpdates();
        }
        frame.tried++;
        if (frame.tried == frame.candidates.length && !frame.pendingAdded) {
            frame.candidates = pendingUpdates();
            frame.pendingAdded = true;
            frame.tried = 0;
        }
        return frame.tried < frame.candidates.length ? Optional.of(frame.candidates[frame.tried]) : Optional.empty();
    }

    /** The state after an operation on an unknown state; empty if the state is still unknown. */
    private Optional<S> fromAny(Effect<S> effect) {
        return effect.kind() == Effect.Kind.REPLACES
                ? effect.apply(timeline.model().initial())
                : effect.needs().flatMap(effect::apply);
    }

    /**
     * The open updates that will return, starting with the one that returns first. While the state is unknown, reads
     * count as updates, because they reveal it.
     */
    private int[] openUpdates() {
        int[] updates = new int[occupant.length];
        int count = 0;
        int first = ~timeline.event(at);
        if (state == null || !timeline.effect(first).observes()) {
            updates[count++] = first;
        }
        for (int operation : occupant) {
            if (operation >= 0
                    && operation != first
                    && !Bits.has(done, timeline.slotOf(operation))
                    && (state == null || !timeline.effect(operation).observes())) {
                updates[count++] = operation;
            }
        }
        return Arrays.copyOf(updates, count);
    }

    /** The pending updates that an open operation may need in order to fit. */
    private int[] pendingUpdates() {
        if (pendingOpen == 0 || state == null) {
            return new int[0];
        }
        List<Integer> changing = pendingChanges();
        Optional<Set<S>> needed = neededStates(changing);
        int[] updates = new int[timeline.pendingCount()];
        int count = 0;
        for (int operation : changing) {
            Optional<S> after = timeline.effect(operation).apply(state);
            if (after.isPresent()
                    && !after.get().equals(state)
                    && needed.map(states -> states.contains(after.get()))
                            .orElseGet(() -> timeline.isSeen(after.get()))) {
                updates[count++] = operation;
            }
        }
        for (S after : needed.orElseGet(timeline::replacements)) {
            if (after.equals(state) || (needed.isEmpty() && !timeline.isSeen(after))) {
                continue;
            }
            for (int i : timeline.replacing(after)) {
                if (i < pendingOpen && !Bits.has(pendingDone, i)) {
                    updates[count++] = timeline.pending(i);
                    break;
                }
            }
        }
        return Arrays.copyOf(updates, count);
    }

    /** The pending operations whose effect depends on the state. Of several equal ones, only the one called first. */
    private List<Integer> pendingChanges() {
        Set<Object> kinds = new HashSet<>();
        List<Integer> changes = new ArrayList<>();
        for (int i : timeline.changing()) {
            if (i < pendingOpen && !Bits.has(pendingDone, i)) {
                RecordedOperation operation = timeline.operation(timeline.pending(i));
                if (kinds.add(List.of(operation.function(), operation.argument()))) {
                    changes.add(timeline.pending(i));
                }
            }
        }
        return changes;
    }

    /**
     * The states that open operations need, directly or through pending operations; empty if any state may be needed.
     */
    private Optional<Set<S>> neededStates(List<Integer> pendingChanges) {
        Set<S> needed = new LinkedHashSet<>();
        for (int operation : occupant) {
            if (operation >= 0 && !Bits.has(done, timeline.slotOf(operation))) {
                Effect<S> effect = timeline.effect(operation);
                if (effect.needs().isEmpty() && effect.kind() != Effect.Kind.REPLACES) {
                    return Optional.empty();
                }
                effect.needs().ifPresent(needed::add);
            }
        }
        boolean more = true;
        while (more) {
            more = false;
            for (int operation : pendingChanges) {
                Effect<S> effect = timeline.effect(operation);
                if (effect.needs().isEmpty()) {
                    return Optional.empty();
                }
                S from = effect.needs().get();
                more |= effect.apply(from).filter(needed::contains).isPresent() && needed.add(from);
            }
        }
        return Optional.of(needed);
    }

    /** Places updates whose result nobody reads just before the update that replaces it. */
    private void hideUnread(int replacement) {
        for (int operation : occupant) {
            if (operation >= 0
                    && operation != replacement
                    && timeline.isUnread(operation)
                    && !Bits.has(done, timeline.slotOf(operation))) {
                place(operation);
            }
        }
    }

    private void place(int operation) {
        if (placed < shared && furthestOrder[placed] != operation) {
            shared = placed;
        }
        order[placed++] = operation;
        if (timeline.isPending(operation)) {
            pendingDone = pendingDone.clone();
            Bits.add(pendingDone, timeline.pendingPlace(operation));
        } else {
            Bits.add(done, timeline.slotOf(operation));
        }
    }

    /** Advances past everything that leaves no choice: calls, returns of placed operations, and reads that fit. */
    private void settle() {
        boolean moved = true;
        while (moved) {
            pass();
            moved = false;
            for (int operation : occupant) {
                if (operation >= 0
                        && state != null
                        && timeline.effect(operation).observes()
                        && !Bits.has(done, timeline.slotOf(operation))
                        && timeline.effect(operation).apply(state).isPresent()) {
                    place(operation);
                    moved = true;
                }
            }
        }
    }

    private void pass() {
        for (; at < timeline.events(); at++) {
            int event = timeline.event(at);
            if (event >= 0 && timeline.isPending(event)) {
                pendingOpen++;
            } else if (event >= 0) {
                occupant[timeline.slotOf(event)] = event;
            } else if (Bits.has(done, timeline.slotOf(~event))) {
                Bits.remove(done, timeline.slotOf(~event));
                occupant[timeline.slotOf(~event)] = -1;
            } else {
                return;
            }
        }
    }

    /** Backtracks to a configuration on the path. */
    private void back(Frame<S> frame) {
        while (at > frame.at) {
            int event = timeline.event(--at);
            if (event < 0) {
                occupant[timeline.slotOf(~event)] = ~event;
            } else if (!timeline.isPending(event)) {
                occupant[timeline.slotOf(event)] = -1;
            }
        }
        System.arraycopy(frame.done, 0, done, 0, done.length);
        pendingDone = frame.pendingDone;
        pendingOpen = frame.pendingOpen;
        state = frame.state;
        placed = frame.placed;
    }

    private void noteDeadEnd() {
        if (furthest.isPresent() && !isFurtherThan(furthest.get())) {
            return;
        }
        shared = Math.min(shared, placed);
        System.arraycopy(order, shared, furthestOrder, shared, placed - shared);
        shared = placed;
        List<Integer> open = Arrays.stream(occupant)
                .filter(operation -> operation >= 0 && !Bits.has(done, timeline.slotOf(operation)))
                .boxed()
                .toList();
        furthest = Optional.of(new Dead<>(at, placed, state, open));
    }

    private boolean isFurtherThan(Dead<S> dead) {
        return at > dead.at || (at == dead.at && placed > dead.placed);
    }
}
