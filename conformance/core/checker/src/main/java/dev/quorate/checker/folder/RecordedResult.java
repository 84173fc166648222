package dev.quorate.checker.folder;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.Criteria;
import dev.quorate.checker.check.IgnoredConjunct;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Expectation.Extent;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Tags;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Demands the result that a user's configuration records. Without one, the model must violate nothing.
 *
 * @param isRecording whether every verdict is accepted, and written into the configuration
 * @param isRecorded whether the configuration states a result
 */
record RecordedResult(Checks checks, boolean isRecording, boolean isRecorded, Variation variation) implements Criteria {
    static final String EMPTY = "no initial state is within the model, so only its assumptions were checked";

    @Override
    public ModelOutcome judge(ModelOutcome found, Search search) {
        TlcResult result = found.result();
        if (result.hasNoStates() && checksLog(found.model())) {
            // A log whose first line contradicts Init has no behaviour that could violate a property.
            return ModelOutcome.of(
                    found.model(),
                    TlcResult.invalid(EMPTY + "; see the first line of the log, or leave out INIT and NEXT"));
        }
        Optional<IgnoredConjunct> ignored = IgnoredConjunct.find(
                found.model(), checks.library(), checks.tlc().properties(), result);
        if (ignored.isPresent() && ignored.get().isBroken()) {
            String why = ignored.get().place()
                    + ": TLC ignores this conjunct of the spec, and has found a counterexample that it rules out."
                    + " In place of []P, add P to the initial predicate and P' to the next-state relation."
                    + " A newer TLC knows some more forms (--tla2tools)";
            return ModelOutcome.of(found.model(), TlcResult.undecided(why, result.distinct(), result.time()));
        }
        ModelOutcome outcome = compareOrRecord(found);
        return ignored.map(conjunct -> outcome.withNote(
                        conjunct.place() + ": as in TLC, safety is checked without this conjunct of the spec,"
                                + " which may rule out the counterexample"))
                .orElse(outcome);
    }

    private boolean checksLog(Model model) {
        return ModelFile.hasBehaviours(model.text())
                && new ModuleFiles(model.module(), checks.library())
                        .all().stream()
                                .filter(module -> !module.endsWith("Json.tla"))
                                .anyMatch(module -> ModelFile.withoutComments(TextFile.readLeniently(module))
                                        .contains("JsonDeserialize"));
    }

    private ModelOutcome compareOrRecord(ModelOutcome found) {
        TlcResult result = found.result();
        if (isRecording && result.verdict() == Verdict.ERROR) {
            return found.with("not recorded: an error is never the expected result");
        } else if (found.status() != Status.OK) {
            return found;
        } else if (isRecording) {
            Tags.record(found.model().file(), expectation(found));
            return found;
        } else if (isRecorded) {
            Expectation expected = found.model().expectation();
            boolean hasCounts = Stream.of(expected.distinct(), expected.depth()).anyMatch(OptionalLong::isPresent);
            return found.compared(hasCounts, isShortest(found));
        } else if (result.property().equals(Optional.of("deadlock"))) {
            return found.with(
                    "If the spec may end here, add this line to the configuration:  CHECK_DEADLOCK FALSE  or pass --no-deadlock");
        }
        return result.verdict() == Verdict.VIOLATED ? found.failed() : found;
    }

    /**
     * What to record: only the results that every version of TLC must find. The number of states is the same in every
     * search of a complete state graph, and so is the length of the shortest counterexample.
     */
    private Expectation expectation(ModelOutcome outcome) {
        TlcResult result = outcome.result();
        boolean isComplete = result.verdict() == Verdict.VERIFIED;
        boolean hasDepth = Tags.ofPlain(outcome.model().file()).get("depth").isPresent();
        boolean hasLength = !result.trace().isEmpty() && result.loop().isEmpty() && isShortest(outcome);
        return new Expectation(
                result.property(),
                outcome.model().expectation().extent() == Extent.UNDECIDED
                        ? Extent.UNDECIDED
                        : result.verdict() == Verdict.TESTED ? Extent.TESTED : Extent.VERIFIED,
                isComplete ? OptionalLong.of(result.distinct()) : OptionalLong.empty(),
                hasLength ? OptionalLong.of(result.trace().size()) : OptionalLong.empty(),
                isComplete && hasDepth ? OptionalLong.of(result.depth()) : OptionalLong.empty(),
                List.of());
    }

    /** Whether a counterexample is the shortest one. Several workers of TLC may find another first. */
    private boolean isShortest(ModelOutcome outcome) {
        return outcome.byTlc().isEmpty() || checks.tlc().workers().equals(OptionalInt.of(1));
    }

    @Override
    public boolean listsSteps() {
        return true;
    }

    @Override
    public Trace traceOf(Model model, TlcResult result) {
        String description = result.property().map(name -> "violates " + name).orElse("ends in an error");
        return Trace.of(model, description, result, OptionalInt.empty());
    }

    @Override
    public String repeatCommand(Model model) {
        List<String> words = new ArrayList<>(List.of("quorate check"));
        variation.module().ifPresent(module -> words.add(Escaped.shell(module) + " --config"));
        words.add(Escaped.shell(model.file()));
        words.addAll(variation.options());
        checks.named().forEach(entry -> words.add("--library " + Escaped.shell(entry)));
        if (!checks.tlc().jars().isEmpty()) {
            words.add("--tla2tools " + Escaped.shell(Library.join(checks.tlc().jars().stream())));
        }
        checks.tlc().properties().forEach((name, value) -> words.add(Escaped.shell("-D" + name + "=" + value)));
        checks.tlc().simulation().ifPresent(walks -> words.add(walks.toString()));
        return String.join(" ", words);
    }

    @Override
    public String showCommand() {
        return "quorate show --steps";
    }
}
