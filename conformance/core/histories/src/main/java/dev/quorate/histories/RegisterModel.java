package dev.quorate.histories;

import java.util.Set;

/**
 * A register that holds one value, initially nil by default. {@code read} returns the value and {@code write} replaces it.
 * {@code cas [old new]} replaces the value only if it is {@code old}; otherwise it returns {@code false}.
 */
final class RegisterModel implements ObjectModel<Datum> {
    private static final Datum FALSE = new Datum.Bool(false);

    private final boolean compares;
    private final Datum initial;

    RegisterModel(boolean compares, Datum initial) {
        this.compares = compares;
        this.initial = initial;
    }

    @Override
    public String name() {
        return compares ? "cas-register" : "register";
    }

    @Override
    public Set<String> functions() {
        return compares ? Set.of("read", "write", "cas") : Set.of("read", "write");
    }

    @Override
    public boolean needsKeys() {
        return false;
    }

    @Override
    public Datum initial() {
        return initial;
    }

    @Override
    public ObjectModel<Datum> startingWith(Datum value) {
        return new RegisterModel(compares, value);
    }

    @Override
    public Effect<Datum> effect(RecordedOperation operation) {
        return switch (operation.function()) {
            case "read" -> Effect.sees(operation.result());
            case "write" -> Effect.replaces(operation.argument());
            default -> {
                Datum.Items values = ObjectModel.oldAndNew(operation);
                yield compareAndSet(values.item(0), values.item(1), operation.result());
            }
        };
    }

    static Effect<Datum> compareAndSet(Datum old, Datum replacement, Datum result) {
        if (result.equals(FALSE)) {
            return Effect.sees(value -> !value.equals(old));
        }
        return Effect.changes(old, replacement);
    }

    @Override
    public String describe(Datum state) {
        return "holds " + state;
    }
}
