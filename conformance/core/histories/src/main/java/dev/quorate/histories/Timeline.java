package dev.quorate.histories;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The history of one object, prepared for the search: its calls and returns in order. Each operation that returns
 * occupies a slot from its call to its return. So a set of open operations is a small bit set, however long the history
 * is.
 *
 * @param <S> the states of the object
 */
final class Timeline<S> {
    private static final int[] NONE = {};

    private final ObjectModel<S> model;
    private final List<RecordedOperation> operations;
    private final List<Effect<S>> effects;
    // A call is the index of its operation; a return is the bitwise complement of that index.
    private final int[] events;
    private final Predicate<S> seen;
    private final int[] calledAt;
    private final int[] slotOf;
    private final int slots;
    private final int[] pending;
    private final int[] pendingPlace;
    // Positions in "pending". The first map has the operations that replace the state, by the new state; "changing" has
    // the rest.
    private final Map<S, int[]> replacing;
    private final boolean[] unread;
    private final int[] changing;

    private Timeline(ObjectModel<S> model, List<RecordedOperation> operations, List<Effect<S>> effects, int last) {
        this.model = model;
        this.operations = operations;
        this.effects = effects;
        seen = model.seen(operations);
        long[] order = new long[2 * operations.size()];
        int count = 0;
        for (int i = 0; i < operations.size(); i++) {
            order[count++] = ((long) operations.get(i).invokedAt() << 32) | i;
            if (returns(i) && operations.get(i).returnedAt() <= last) {
                order[count++] = ((long) operations.get(i).returnedAt() << 32) | (~i & 0xffff_ffffL);
            }
        }
        Arrays.sort(order, 0, count);
        events = Arrays.stream(order, 0, count).mapToInt(event -> (int) event).toArray();
        calledAt = new int[operations.size()];
        slotOf = new int[operations.size()];
        slots = assignSlots();
        pending = Arrays.stream(events)
                .filter(event -> event >= 0 && !returns(event))
                .toArray();
        pendingPlace = new int[operations.size()];
        for (int i = 0; i < pending.length; i++) {
            pendingPlace[pending[i]] = i;
        }
        replacing = replacing();
        unread = unread();
        changing = IntStream.range(0, pending.length)
                .filter(i -> effects.get(pending[i]).kind() != Effect.Kind.REPLACES)
                .toArray();
    }

    /**
     * The timeline of the operations on one object. Reads that never returned are left out, because they say nothing.
     *
     * @throws InvalidHistoryException if the model does not support an argument or a result
     */
    static <S> Timeline<S> of(History history, ObjectModel<S> model, List<RecordedOperation> operations) {
        return until(RecordedOperation.NEVER, history, model, operations);
    }

    /**
     * The timeline up to the event at position {@code last} of the history. An operation that is open there need not
     * take effect. If it does, it must give its recorded result.
     */
    static <S> Timeline<S> until(int last, History history, ObjectModel<S> model, List<RecordedOperation> operations) {
        List<RecordedOperation> kept = new ArrayList<>();
        List<Effect<S>> effects = new ArrayList<>();
        for (RecordedOperation operation : operations) {
            Effect<S> effect = effect(history, model, operation);
            if (operation.invokedAt() <= last && (operation.outcome() == Outcome.OK || !effect.observes())) {
                kept.add(operation);
                effects.add(effect);
            }
        }
        return new Timeline<>(model, kept, effects, last);
    }

    /**
     * The effect of an operation.
     *
     * @throws InvalidHistoryException if the model does not support its argument or result
     */
    static <S> Effect<S> effect(History history, ObjectModel<S> model, RecordedOperation operation) {
        try {
            return model.effect(operation);
        } catch (IllegalArgumentException e) {
            throw new InvalidHistoryException(
                    history.place(operation.invokedLine()) + ": " + operation.call() + ": " + e.getMessage(), e);
        }
    }

    private int assignSlots() {
        Deque<Integer> free = new ArrayDeque<>();
        int used = 0;
        for (int at = 0; at < events.length; at++) {
            int event = events[at];
            if (event < 0) {
                free.push(slotOf[~event]);
                continue;
            }
            calledAt[event] = at;
            if (returns(event)) {
                slotOf[event] = free.isEmpty() ? used++ : free.pop();
            }
        }
        return used;
    }

    private Map<S, int[]> replacing() {
        Map<S, List<Integer>> places = new HashMap<>();
        for (int i = 0; i < pending.length; i++) {
            Effect<S> effect = effects.get(pending[i]);
            if (effect.kind() == Effect.Kind.REPLACES) {
                S after = effect.apply(model.initial()).orElseThrow();
                places.computeIfAbsent(after, state -> new ArrayList<>()).add(i);
            }
        }
        Map<S, int[]> arrays = new LinkedHashMap<>();
        places.forEach((state, list) ->
                arrays.put(state, list.stream().mapToInt(Integer::intValue).toArray()));
        return arrays;
    }

    /** For each operation, whether it replaces the state by one that no operation needs. */
    private boolean[] unread() {
        boolean[] result = new boolean[operations.size()];
        Set<S> needed = new HashSet<>();
        for (Effect<S> effect : effects) {
            if (effect.needs().isEmpty() && effect.kind() != Effect.Kind.REPLACES) {
                return result;
            }
            effect.needs().ifPresent(needed::add);
        }
        for (int i = 0; i < result.length; i++) {
            Effect<S> effect = effects.get(i);
            result[i] = effect.kind() == Effect.Kind.REPLACES
                    && !needed.contains(effect.apply(model.initial()).orElseThrow());
        }
        return result;
    }

    private boolean returns(int operation) {
        return operations.get(operation).outcome() == Outcome.OK;
    }

    boolean isPending(int operation) {
        return !returns(operation);
    }

    ObjectModel<S> model() {
        return model;
    }

    List<RecordedOperation> operations() {
        return operations;
    }

    int size() {
        return operations.size();
    }

    RecordedOperation operation(int index) {
        return operations.get(index);
    }

    /** Whether any operation can observe this state. */
    boolean isSeen(S state) {
        return seen.test(state);
    }

    Effect<S> effect(int index) {
        return effects.get(index);
    }

    int events() {
        return events.length;
    }

    /** The operation that is called at this position, or the complement of the one that returns there. */
    int event(int at) {
        return events[at];
    }

    int calledAt(int operation) {
        return calledAt[operation];
    }

    /** The slot of an operation that returns. */
    int slotOf(int operation) {
        return slotOf[operation];
    }

    int slots() {
        return slots;
    }

    /** How many operations never return. */
    int pendingCount() {
        return pending.length;
    }

    /** One of the operations that never return, in the order of their calls. */
    int pending(int index) {
        return pending[index];
    }

    /** The position of an operation among those that never return. */
    int pendingPlace(int operation) {
        return pendingPlace[operation];
    }

    /** Whether an operation replaces the state by one that no operation needs. */
    boolean isUnread(int operation) {
        return unread[operation];
    }

    /** The states that pending operations write, whatever the state was before. */
    Set<S> replacements() {
        return replacing.keySet();
    }

    /** The pending operations that replace the state by this one, in the order of their calls. */
    int[] replacing(S state) {
        return replacing.getOrDefault(state, NONE);
    }

    /** The pending operations whose effect depends on the state. */
    int[] changing() {
        return changing;
    }
}
