package dev.quorate.history;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A set that only grows. {@code add} adds an element; {@code read} returns all, in any order. Nil is the empty set. */
final class SetModel implements ObjectModel<Set<Datum>> {
    @Override
    public String name() {
        return "set";
    }

    @Override
    public Set<String> functions() {
        return Set.of("add", "read");
    }

    @Override
    public boolean needsKeys() {
        return false;
    }

    @Override
    public Set<Datum> initial() {
        return Set.of();
    }

    @Override
    public Effect<Set<Datum>> effect(RecordedOperation operation) {
        if (operation.function().equals("read")) {
            return Effect.sees(Set.copyOf(elements(operation.result())));
        }
        return Effect.changes(before -> {
            Set<Datum> after = new HashSet<>(before);
            after.add(operation.argument());
            return Optional.of(Set.copyOf(after));
        });
    }

    private static List<Datum> elements(Datum read) {
        if (read instanceof Datum.Items items) {
            return items.items().stream().distinct().toList();
        } else if (read.equals(Datum.nil())) {
            return List.of();
        }
        throw new IllegalArgumentException("expected a list of the elements, found " + read);
    }

    /** An element that no read returns may only be added after the last read. */
    @Override
    public Predicate<Set<Datum>> seen(List<RecordedOperation> operations) {
        List<Set<Datum>> read = operations.stream()
                .filter(operation -> operation.function().equals("read") && operation.outcome() == Outcome.OK)
                .map(operation -> Set.copyOf(elements(operation.result())))
                .toList();
        return state -> read.stream().anyMatch(elements -> elements.containsAll(state));
    }

    @Override
    public boolean collectsElements() {
        return true;
    }

    @Override
    public String describe(Set<Datum> state) {
        return state.stream().map(Datum::toString).sorted().collect(Collectors.joining(" ", "contains {", "}"));
    }
}
