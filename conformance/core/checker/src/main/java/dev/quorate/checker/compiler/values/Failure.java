package dev.quorate.checker.compiler.values;

import dev.quorate.checker.compiler.syntax.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** An expression has no value. Many failures are never reported, so the message is only written on demand. */
public final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MOST_PLACES = 200;

    /** Why there is no value. */
    public enum Cause {
        /** The spec is wrong, as in {@code Head(<<>>)}. */
        ERROR,
        /** The first argument of {@code Assert} is false. */
        ASSERTION,
        /** A recursion goes too deep. */
        DEPTH,
        /** The spec may be right, but the compiler cannot evaluate it. */
        UNSUPPORTED
    }

    private final Cause cause;
    private final transient Supplier<String> message;
    private final transient List<Place> places = new ArrayList<>();

    public Failure(Cause cause, Supplier<String> message) {
        super(null, null, false, false);
        this.cause = cause;
        this.message = message;
    }

    public static Failure error(String message) {
        return new Failure(Cause.ERROR, () -> message);
    }

    public static Failure unsupported(String what) {
        return new Failure(
                Cause.UNSUPPORTED,
                () -> "Quorate cannot evaluate " + what + ". Choose an official TLC with --tla2tools.");
    }

    public Cause cause() {
        return cause;
    }

    /** Valid until the next collection of the heap. */
    @Override
    public String getMessage() {
        return message.get();
    }

    /** Notes an expression that the failure passes on its way out. */
    public Failure at(Place place) {
        if (places.size() < MOST_PLACES && !place.equals(Place.NOWHERE) && !places.contains(place)) {
            places.add(place);
        }
        return this;
    }

    /** The expressions that were being evaluated, the innermost first. Only the interpreter notes them. */
    public List<Place> places() {
        return places;
    }
}
