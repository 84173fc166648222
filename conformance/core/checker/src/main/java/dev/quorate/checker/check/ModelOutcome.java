package dev.quorate.checker.check;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Expectation.Extent;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.verdict.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of checking one model: what TLC found, what the Java code does, and every deviation from what the model
 * expects.
 *
 * @param model the model
 * @param result the result of model checking
 * @param report what the {@link Criteria} have found out about the steps; empty if no steps were recorded
 * @param problems the deviations and remarks, one sentence each
 * @param status how the check ended
 * @param byTlc why TLC searched the state graph instead of the engine; empty if the engine did
 * @param checkedOn the date of the check, if this result comes from the cache
 */
public record ModelOutcome(
        Model model,
        TlcResult result,
        Optional<Object> report,
        List<String> problems,
        Status status,
        Optional<String> byTlc,
        Optional<String> checkedOn) {
    private static final String ACCEPT =
            "The configuration can accept that with  \\* @expect undecided  or only for simulations with  \\* @simulate undecided";

    ModelOutcome(
            Model model,
            TlcResult result,
            Optional<Object> report,
            List<String> problems,
            Status status,
            Optional<String> byTlc) {
        this(model, result, report, problems, status, byTlc, Optional.empty());
    }

    /** The outcome of a model that may have any verdict. */
    public static ModelOutcome of(Model model, TlcResult result) {
        return switch (result.verdict()) {
            case INVALID -> of(model, result, List.of(result.message()), Status.BAD_INPUT);
            case UNDECIDED -> of(model, result, List.of(result.message()), Status.UNDECIDED);
            case ERROR -> of(model, result, List.of(), Status.FAILED);
            case VIOLATED -> of(model, result, List.of(), Status.OK);
            case VERIFIED, TESTED ->
                result.details().unchecked().isEmpty() || model.expectation().extent() == Extent.UNDECIDED
                        ? of(model, result, List.of(), Status.OK)
                        : of(model, result, List.of(ACCEPT), Status.UNDECIDED);
        };
    }

    /** The outcome of a model that is not searched, because its PlusCal algorithm has changed since its translation. */
    public static ModelOutcome stale(Model model, String message) {
        return of(model, TlcResult.invalid(message), List.of(message), Status.FAILED);
    }

    /** The outcome if the engine and TLC differ. */
    static ModelOutcome of(Model model, EngineError error) {
        String message = error.getMessage()
                + "\nThis is a bug in Quorate, or in TLC 1.7.3 if that has searched too. With --tla2tools, an official TLC"
                + " checks the model alone; please report it if that contradicts Quorate.";
        return of(model, TlcResult.undecided(message, 0, Duration.ZERO), List.of(message), Status.ENGINE_ERROR);
    }

    private static ModelOutcome of(Model model, TlcResult result, List<String> problems, Status status) {
        return new ModelOutcome(model, result, Optional.empty(), problems, status, Optional.empty());
    }

    /** This outcome with what the criteria have found out about the steps. It must be a record that JSON can hold. */
    public ModelOutcome withReport(Object found) {
        return new ModelOutcome(model, result, Optional.of(found), problems, status, byTlc);
    }

    /** The report as its own type. One from the cache is JSON. */
    public <T> Optional<T> report(Class<T> type) {
        return report.map(found -> type.isInstance(found) ? type.cast(found) : Mappers.JSON.convertValue(found, type));
    }

    /** This outcome with more details in its result. */
    ModelOutcome withResult(TlcResult other) {
        return new ModelOutcome(model, other, report, problems, status, byTlc);
    }

    /** This outcome as a failure, for a violation that needs no more words than its story. */
    public ModelOutcome failed() {
        return new ModelOutcome(model, result, report, problems, status.and(Status.FAILED), byTlc);
    }

    /** This outcome with one more problem. */
    public ModelOutcome with(String problem) {
        List<String> more = new ArrayList<>(problems);
        more.add(problem);
        return new ModelOutcome(model, result, report, more, status.and(Status.FAILED), byTlc);
    }

    /** This outcome with a remark that does not change the status. */
    public ModelOutcome withNote(String note) {
        List<String> more = new ArrayList<>(problems);
        more.add(note);
        return new ModelOutcome(model, result, report, more, status, byTlc, checkedOn);
    }

    /** This outcome, marked as a cached result. */
    ModelOutcome checkedOn(String date) {
        return new ModelOutcome(model, result, report, problems, status, byTlc, Optional.of(date));
    }

    /** This outcome, with the reason why TLC has searched instead of the engine, if it has. */
    ModelOutcome byTlc(Optional<String> why) {
        return new ModelOutcome(model, result, report, problems, status, why);
    }

    /** Whether model checking alone has the expected result, whatever the code does. */
    public boolean isSpecAsExpected() {
        return compared(true, true).status == Status.OK;
    }

    /**
     * Compares the verdict and the numbers of this outcome with those that the model expects.
     *
     * @param sameOrder whether states were searched in the recorded order, on which their number at a violation depends
     * @param isShortest whether a counterexample is the shortest one. Several workers of TLC may find another first.
     */
    public ModelOutcome compared(boolean sameOrder, boolean isShortest) {
        Expectation expected = model.expectation();
        List<String> found = new ArrayList<>();
        if (!result.property().equals(expected.violates())) {
            found.add("expected " + words(expected.violates()) + ", found " + words(result.property()));
        } else if (result.verdict() == Verdict.TESTED) {
            // The numbers of a sample depend on the version of TLC.
            if (expected.extent() == Extent.VERIFIED) {
                found.add("expected verified, but it is only tested");
            }
        } else {
            if (sameOrder || expected.violates().isEmpty()) {
                boolean hasLength =
                        expected.violates().isPresent() && expected.length().isPresent();
                if (expected.distinct().isEmpty() && !hasLength) {
                    found.add("found %,d distinct states; add this line to the model:  \\* @distinct %d"
                            .formatted(result.distinct(), result.distinct()));
                }
                boolean isCountedTwice = byTlc.isPresent()
                        && result.distinct() > expected.distinct().orElse(Long.MAX_VALUE)
                        && ModelFile.mayCountOrbitsTwice(model);
                if (!isCountedTwice) {
                    compare("expected %,d distinct states, found %,d", expected.distinct(), result.distinct(), found);
                }
                compare("expected a depth of %d, found %d", expected.depth(), result.depth(), found);
            }
            if (isShortest) {
                compare(
                        "expected a counterexample of %d states, found one of %d",
                        expected.length(), result.trace().size(), found);
            }
        }
        return new ModelOutcome(model, result, report, found, found.isEmpty() ? Status.OK : Status.FAILED, byTlc);
    }

    private static void compare(String format, OptionalLong expected, long actual, List<String> problems) {
        if (expected.orElse(actual) != actual) {
            problems.add(format.formatted(expected.getAsLong(), actual));
        }
    }

    private static String words(Optional<String> violates) {
        return violates.map(property -> "a violation of " + property).orElse("no violation");
    }
}
