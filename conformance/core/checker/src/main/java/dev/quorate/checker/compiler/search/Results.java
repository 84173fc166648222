package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.front.Conjuncts;
import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.search.Problem.Found;
import dev.quorate.checker.compiler.syntax.Modules.Assumption;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Printer;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.tlc.SourceLine;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Details;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.trace.Counterexample;
import dev.quorate.checker.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Says what a run has found in the terms of TLC, also with its exit status. */
final class Results {
    private static final int ASSUMPTION = 10;
    private static final int DEADLOCK = 11;
    private static final int SAFETY = 12;
    private static final int LIVENESS = 13;
    private static final int ASSERTION = 14;
    private static final int EVALUATION = 75;
    private static final int UNSUPPORTED = 151;

    private final long start = System.nanoTime();
    private @Nullable Source source;
    private @Nullable Spec spec;
    private long generated;
    private long distinct;
    private int depth;

    void setSpec(Source files, Spec read) {
        source = files;
        spec = read;
    }

    void setCounts(long allGenerated, long allDistinct, int levels) {
        generated = allGenerated;
        distinct = allDistinct;
        depth = levels;
    }

    TlcResult verified() {
        return result(Verdict.VERIFIED, 0, null, "", List.of(), List.of(), OptionalInt.empty());
    }

    TlcResult undecided(String why) {
        return TlcResult.undecided(why, distinct, time());
    }

    /** The end of a message about a search that was stopped. */
    String howFar(TlcOptions options) {
        return options.simulation()
                .map(walks -> ", without a violation, in " + walks)
                .orElse(", after %,d distinct states".formatted(distinct));
    }

    TlcResult falseAssumption(Assumption assumption) {
        String message = "Assumption %sat %s is false."
                .formatted(assumption.name().map(name -> name + " ").orElse(""), assumption.place());
        return result(
                Verdict.VIOLATED,
                ASSUMPTION,
                "assumption",
                message,
                List.of(assumption.place()),
                List.of(),
                OptionalInt.empty());
    }

    TlcResult falsePostcondition(String name) {
        return result(
                Verdict.VIOLATED,
                ASSUMPTION,
                name,
                "Postcondition " + name + " is false.",
                List.of(),
                List.of(),
                OptionalInt.empty());
    }

    /** Adds the false conjunct to the violation of an invariant, or of a property of the last step. */
    TlcResult blamed(TlcResult result, Translation.Check check, List<int[]> trace) {
        int level = trace.size() - (check.isInvariant() || trace.size() == 1 ? 0 : 1);
        int[] next = level < trace.size() ? trace.getLast() : null;
        return with(
                result,
                new Conjuncts(Objects.requireNonNull(spec), trace.get(level - 1), next, level),
                all -> all.in(check.name(), List.of()));
    }

    /** Adds to a rejected log the last state that explains it, and why no step follows. */
    TlcResult stuck(TlcResult result, List<int[]> path) {
        Spec read = Objects.requireNonNull(spec);
        String state = Counterexample.asInTlc(shown(path.getLast(), read, new Trees(read.values())));
        return with(
                result.explained("the last state is\n" + state, List.of()),
                new Conjuncts(read, path.getLast(), null, path.size()),
                Conjuncts::inNext);
    }

    private TlcResult with(
            TlcResult result, Conjuncts conjuncts, Function<Conjuncts, Optional<Conjuncts.Culprit>> find) {
        Objects.requireNonNull(spec).surroundings().setMuted(true);
        try {
            return find.apply(conjuncts)
                    .map(found -> result.explained(
                            found.toString(), Objects.requireNonNull(source).lines(List.of(found.place()))))
                    .orElse(result);
        } catch (Failure | TimeLimit.Over | OutOfMemoryError | StackOverflowError e) {
            // The violation stands without an explanation.
            return result;
        } finally {
            Objects.requireNonNull(spec).surroundings().setMuted(false);
        }
    }

    TlcResult of(Found found) {
        return switch (found.problem()) {
            case Problem.Deadlock _ -> violated(DEADLOCK, "deadlock", found, OptionalInt.empty());
            case Problem.Violation(var check) ->
                violated(check.isInvariant() ? SAFETY : LIVENESS, check.name(), found, OptionalInt.empty());
            case Problem.Cycle(String property, int loop) -> violated(LIVENESS, property, found, OptionalInt.of(loop));
            case Problem.Failed(Failure failure) -> failed(failure, found);
        };
    }

    private TlcResult violated(int status, String property, Found found, OptionalInt loop) {
        return result(Verdict.VIOLATED, status, property, property + " is violated", List.of(), found.trace(), loop);
    }

    private TlcResult failed(Failure failure, Found found) {
        String message = TlcMessages.withoutEnvironment(String.valueOf(failure.getMessage()));
        List<Place> places = failure.places();
        return switch (failure.cause()) {
            case ASSERTION ->
                result(Verdict.VIOLATED, ASSERTION, "assertion", message, places, found.trace(), OptionalInt.empty());
            case ERROR, DEPTH ->
                result(Verdict.ERROR, EVALUATION, null, message, places, found.trace(), OptionalInt.empty());
            case UNSUPPORTED -> {
                String where = Objects.requireNonNull(source).lines(places).stream()
                        .findFirst()
                        .map(line -> line + ": ")
                        .orElse("");
                yield result(
                        Verdict.INVALID, UNSUPPORTED, null, where + message, List.of(), List.of(), OptionalInt.empty());
            }
        };
    }

    private TlcResult result(
            Verdict verdict,
            int status,
            @Nullable String property,
            String message,
            List<Place> places,
            List<int[]> trace,
            OptionalInt loop) {
        Source files = Objects.requireNonNull(source);
        Spec read = Objects.requireNonNull(spec);
        List<SourceLine> lines = new ArrayList<>(files.lines(places));
        if (verdict == Verdict.VIOLATED || verdict == Verdict.ERROR) {
            read.surroundings().logs().lastLine().ifPresent(lines::add);
        }
        return new TlcResult(
                verdict,
                status,
                Optional.ofNullable(property),
                files.explained(message),
                generated,
                distinct,
                depth,
                time(),
                shown(trace, read),
                loop,
                new Details(lines, List.of(), List.of(), Optional.empty(), List.of()));
    }

    /** If there is no room for the states, the verdict and the length still stand. */
    private static List<Map<String, Value>> shown(List<int[]> trace, Spec spec) {
        try {
            Trees trees = new Trees(spec.values());
            return trace.stream().map(state -> shown(state, spec, trees)).toList();
        } catch (OutOfMemoryError e) {
            spec.surroundings()
                    .print(TlcMessages.warning(
                            "the counterexample is too large to be explained (--memory gives it more)"));
            return Collections.nCopies(trace.size(), Map.of());
        }
    }

    /** The last state of a trace may lack a value, or have one that is infinite. */
    private static Map<String, Value> shown(int[] state, Spec spec, Trees trees) {
        Map<String, Value> named = new LinkedHashMap<>();
        for (int i = 0; i < state.length; i++) {
            Value value;
            try {
                value = state[i] == 0 ? Value.model("null") : trees.tree(state[i]);
            } catch (Failure e) {
                value = Value.model(Printer.briefly(spec.values(), state[i]));
            }
            named.put(spec.variables().names().get(i), value);
        }
        return named;
    }

    private Duration time() {
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
