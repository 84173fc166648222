package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Restrictions;
import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.HeapReserve;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A spec that is evaluated outside a search. It prints nothing and writes no file. */
public final class OpenSpec {
    /** Enough to repeat the deep recursions of a search. */
    private static final long STACK_BYTES = 1L << 30;

    final Source source;
    final Spec spec;
    final Trees trees;

    /**
     * Reads a spec, and evaluates its assumptions, which may set registers.
     *
     * @param properties what {@code TLCGet("-Dname")} finds
     * @throws BadInputException if the spec has an error, or an assumption does not hold
     */
    public OpenSpec(Source source, Map<String, String> properties) {
        this.source = source;
        Surroundings surroundings = new Surroundings(source.files().home(), properties, 0, _ -> {});
        surroundings.setMuted(true);
        spec = source.spec(surroundings, Map.of());
        trees = new Trees(spec.values());
        Supplier<Boolean> assumptions = () -> spec.modules().assumptions().stream()
                .allMatch(assumption -> spec.values().isTrue(evaluate(spec.assumption(assumption))));
        if (!explained(() -> "the assumptions", assumptions)) {
            throw spec.configuration().error("an ASSUME of the spec does not hold for these constants");
        }
    }

    /**
     * Does some work with a spec, on a thread that has the stack of a search.
     *
     * @throws BadInputException also if time or memory runs out
     */
    public static <T> T withRoom(Optional<Duration> limit, Supplier<T> work) {
        try {
            return TimeLimit.within(limit, STACK_BYTES, () -> HeapReserve.givingWay(work), () -> {
                throw new BadInputException(TimeLimit.message(limit));
            });
        } catch (OutOfMemoryError e) {
            throw new BadInputException("memory ran out (--memory gives it more)", e);
        }
    }

    /** The place of the first of the spec's {@link Restrictions}. */
    public Optional<Place> restriction() {
        return explained(() -> "the specification", () -> new Restrictions(spec).first());
    }

    /** The value of a term that reads no {@link Slot}. */
    int evaluate(Term term) {
        return Program.evaluate(spec.values(), spec.variables(), term, Program.Mode.PLAIN);
    }

    /** The values of the variables. Further names are ignored. */
    int[] state(Map<String, Value> named) {
        List<String> variables = spec.variables().names();
        int[] state = new int[variables.size()];
        for (int i = 0; i < state.length; i++) {
            Value value = named.get(variables.get(i));
            if (value == null) {
                throw Failure.error("a state has no value for " + variables.get(i));
            }
            state[i] = Trees.valueOf(spec.values(), value);
        }
        return state;
    }

    /** Turns the failure of some work into a {@link BadInputException} that says what was evaluated, and where it failed. */
    <T> T explained(Supplier<String> what, Supplier<T> work) {
        String why;
        try {
            return work.get();
        } catch (Failure e) {
            String place = source.lines(e.places()).stream()
                    .findFirst()
                    .map(line -> line + ": ")
                    .orElse("");
            why = place + source.explained(TlcMessages.withoutEnvironment(String.valueOf(e.getMessage())));
        } catch (StackOverflowError e) {
            why = "a recursion does not end, or is too deep";
        }
        spec.values().popTo(0);
        throw new BadInputException("cannot evaluate " + what.get() + ": " + why.replace('\n', ' '));
    }
}
