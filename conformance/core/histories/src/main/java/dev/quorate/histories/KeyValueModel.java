package dev.quorate.histories;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * One key of a key-value store.
 *
 * <p>{@code get} returns the value, or nil. {@code put} and {@code cas [old new]} work like a register's write and
 * compare-and-set. {@code delete} removes the value. {@code append} adds a string at the end of the current one. The
 * empty string equals no value, because stores differ in which of the two they return for a missing key.
 */
final class KeyValueModel implements ObjectModel<Datum> {
    private static final Datum EMPTY = new Datum.Text("");

    private final Datum initial;

    KeyValueModel(Datum initial) {
        this.initial = value(initial);
    }

    @Override
    public String name() {
        return "key-value";
    }

    @Override
    public Set<String> functions() {
        return Set.of("get", "put", "append", "delete", "cas");
    }

    @Override
    public boolean needsKeys() {
        return true;
    }

    @Override
    public Datum initial() {
        return initial;
    }

    @Override
    public ObjectModel<Datum> startingWith(Datum value) {
        return new KeyValueModel(value);
    }

    @Override
    public Effect<Datum> effect(RecordedOperation operation) {
        return switch (operation.function()) {
            case "get" -> Effect.sees(value(operation.result()));
            case "put" -> Effect.replaces(value(operation.argument()));
            case "delete" -> Effect.replaces(Datum.nil());
            case "cas" -> {
                Datum.Items values = ObjectModel.oldAndNew(operation);
                yield RegisterModel.compareAndSet(value(values.item(0)), value(values.item(1)), operation.result());
            }
            default -> append(operation.argument());
        };
    }

    private static Datum value(Datum given) {
        return given.equals(EMPTY) ? Datum.nil() : given;
    }

    private static Effect<Datum> append(Datum argument) {
        if (!(argument instanceof Datum.Text suffix)) {
            throw new IllegalArgumentException("expected a string, found " + argument);
        }
        return Effect.changes(before -> {
            if (before instanceof Datum.Text text) {
                return Optional.of(new Datum.Text(text.value() + suffix.value()));
            }
            return before.equals(Datum.nil()) ? Optional.of(value(suffix)) : Optional.empty();
        });
    }

    /**
     * A string can be seen only if some operation read, or compared with, one that starts with it. There are two
     * exceptions: a failed comparison sees every other value, and an append sees that the value is a string.
     */
    @Override
    public Predicate<Datum> seen(List<RecordedOperation> operations) {
        TreeSet<String> read = new TreeSet<>();
        boolean appends = false;
        boolean onlyStrings = isString(initial);
        for (RecordedOperation operation : operations) {
            Effect<Datum> effect = effect(operation);
            if (effect.observes() && effect.needs().isEmpty()) {
                return state -> true;
            } else if (effect.needs().orElse(Datum.nil()) instanceof Datum.Text text) {
                read.add(text.value());
            }
            appends |= operation.function().equals("append");
            onlyStrings &= effect.apply(effect.needs().orElse(Datum.nil()))
                    .map(KeyValueModel::isString)
                    .orElseThrow();
        }
        if (appends && !onlyStrings) {
            return state -> true;
        }
        return state -> {
            if (!(state instanceof Datum.Text text)) {
                return true;
            }
            String next = read.ceiling(text.value());
            return next != null && next.startsWith(text.value());
        };
    }

    private static boolean isString(Datum value) {
        return value instanceof Datum.Text || value.equals(Datum.nil());
    }

    @Override
    public String describe(Datum state) {
        return state.equals(Datum.nil()) ? "has no value" : "holds " + state;
    }
}
