package dev.quorate.suite.tlc;

import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.compiler.front.Disjuncts.Label;
import dev.quorate.checker.compiler.search.Statistics;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Details;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.trace.Counterexample;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Prints a check in the words of TLC. With {@code -tool}, each message stands between two lines that have TLC's code for it. */
final class TlcReport implements AutoCloseable {
    private static final int UNDECIDED = 255;
    private static final long PROGRESS_NANOS = 10_000_000_000L;

    // The kinds of messages.
    private static final int INFO = 0;
    private static final int ERROR = 1;
    private static final int WARNING = 3;
    private static final int STATE = 4;

    /** The code of a message that has none of its own. */
    private static final int GENERAL = 1000;

    private final TlcArguments given;
    private final TlcOptions options;
    private final PrintStream printed;
    private final long start = System.nanoTime();
    private long lastProgress = start;
    private Optional<Statistics> statistics = Optional.empty();

    TlcReport(TlcArguments given, TlcOptions options, String version) throws IOException {
        this.given = given;
        this.options = options;
        printed = given.userFile.isPresent()
                ? new PrintStream(given.userFile.get().toFile(), StandardCharsets.UTF_8)
                : System.out;
        say(2262, INFO, "TLC2 Version: Quorate " + version);
        options.simulation()
                .ifPresentOrElse(
                        walks -> say(2188, INFO, "Running Random Simulation with seed " + walks.seed() + "."),
                        () -> say(2187, INFO, "Running breadth-first search Model-Checking with Quorate."));
        if (!given.ignored.isEmpty()) {
            note(Progress.NOTE + "ignored, because Quorate works differently: " + String.join(", ", given.ignored));
        }
    }

    /** An editor learns from these lines where the modules are. */
    void parsed(List<Path> modules) {
        if (given.isTool) {
            say(2220, INFO, "Starting SANY...");
        }
        modules.forEach(module -> System.out.println("Parsing file " + module));
        if (given.isTool) {
            say(2219, INFO, "SANY finished.");
        }
        say(2185, INFO, "Starting... (" + now() + ")");
        say(2189, INFO, "Computing initial states...");
    }

    void notParsed(String problem) {
        say(3002, ERROR, "Parsing or semantic analysis failed.\n" + problem);
    }

    /** Shows the notes among the lines of progress. */
    void note(String line) {
        if (line.startsWith(Progress.NOTE)) {
            say(GENERAL, INFO, line);
        }
    }

    /** A line that the spec prints, or a warning. */
    synchronized void printed(String line) {
        if (line.startsWith(TlcMessages.WARNING)) {
            warn(line);
        } else {
            printed.println(Escaped.visible(line));
        }
    }

    private void warn(String text) {
        if (given.showsWarnings) {
            say(GENERAL, WARNING, text.replaceFirst("(?i)^warning: ", ""));
        }
    }

    synchronized void progress(Statistics now) {
        if (statistics.isEmpty() && options.simulation().isEmpty()) {
            say(
                    2190,
                    INFO,
                    "Finished computing initial states: %d distinct state%s generated at %s."
                            .formatted(now.distinct(), now.distinct() == 1 ? "" : "s", now()));
        }
        statistics = Optional.of(now);
        if (System.nanoTime() - lastProgress > PROGRESS_NANOS) {
            lastProgress = System.nanoTime();
            sayProgress(now);
        }
    }

    private void sayProgress(Statistics now) {
        double minutes = (System.nanoTime() - start) / 6e10;
        if (options.simulation().isPresent()) {
            say(
                    2209,
                    INFO,
                    "Progress: %d states checked, %d traces generated".formatted(now.generated(), now.behaviours()));
        } else {
            say(
                    2200,
                    INFO,
                    "Progress(%d) at %s: %,d states generated (%,.0f s/min), %,d distinct states found (%,.0f ds/min), %,d states left on queue."
                            .formatted(
                                    now.depth(),
                                    now(),
                                    now.generated(),
                                    now.generated() / minutes,
                                    now.distinct(),
                                    now.distinct() / minutes,
                                    now.queue()));
        }
    }

    /** Prints the outcome, and returns the exit status. */
    synchronized int end(ModelOutcome outcome) {
        TlcResult result = outcome.result();
        boolean hasFailed = result.verdict() == Verdict.VIOLATED || result.verdict() == Verdict.ERROR;
        if (hasFailed) {
            failure(outcome.model(), result);
        } else if (outcome.status() != Status.OK) {
            say(
                    GENERAL,
                    ERROR,
                    result.details().unchecked().isEmpty()
                            ? result.message()
                            : Result.notChecked(
                                    String.join("\n", result.details().unchecked())));
        } else {
            outcome.problems().forEach(this::warn);
            if (options.simulation().isEmpty() && result.verdict() == Verdict.TESTED) {
                warn(result.message());
            }
            if (options.simulation().isEmpty() || given.isTool) {
                say(
                        2193,
                        INFO,
                        (options.simulation().isEmpty() ? "Model checking" : "Simulation")
                                + " completed. No error has been found.");
            }
        }
        statistics.ifPresent(all -> summary(outcome.model(), all));
        return hasFailed || result.verdict() == Verdict.INVALID
                ? result.exitStatus()
                : outcome.status() == Status.OK ? 0 : UNDECIDED;
    }

    private void failure(Model model, TlcResult result) {
        String name = result.property().orElse("");
        String[] message = result.message().split("\n", 2);
        List<Map<String, Value>> states = statesOf(result);
        boolean isInitial =
                states.size() == 1 && result.loop().isEmpty() && List.of(12, 13).contains(result.exitStatus());
        String initially = isInitial
                ? name + " is violated by the initial state:\n" + Counterexample.asInTlc(states.getFirst()) + "\n"
                : "";
        switch (result.exitStatus()) {
            case 10 -> say(2104, ERROR, message[0]);
            case 11 -> say(2114, ERROR, "Deadlock reached.");
            case 12 ->
                say(isInitial ? 2107 : 2110, ERROR, "Invariant " + (isInitial ? initially : name + " is violated."));
            case 13 -> {
                if (result.loop().isPresent()) {
                    say(2116, ERROR, "Temporal property " + name + " was violated.\n");
                } else {
                    say(
                            isInitial ? 2108 : 2112,
                            ERROR,
                            isInitial ? "Property " + initially : "Action property " + name + " is violated.");
                }
            }
            case 14 -> say(2132, ERROR, result.message());
            default -> say(GENERAL, ERROR, result.message());
        }
        if (result.hasStates()
                && result.details().alias().isEmpty()
                && ModelFile.sections(model).containsKey("ALIAS")) {
            warn("the ALIAS has no value, so the variables are shown; quorate check says why");
        }
        if (!isInitial && result.hasStates()) {
            behaviour(model, result, states);
        }
        result.details().places().forEach(place -> say(GENERAL, INFO, "at " + place + "  " + place.text()));
        if (message.length > 1 && result.exitStatus() < 14) {
            say(GENERAL, INFO, message[1]);
        }
        given.traceFile.filter(_ -> result.hasStates()).ifPresent(file -> {
            AtomicFile.write(file, TlcJson.of(states, result.loop(), step -> actionOf(model, result, step)));
            System.out.println("\"CounterExample written: " + file + "\"");
        });
    }

    /** The states, as the ALIAS shows them if there is one. */
    private static List<Map<String, Value>> statesOf(TlcResult result) {
        List<Map<String, Value>> alias = result.details().alias().stream()
                .map(Words::fields)
                .filter(fields -> !fields.isEmpty())
                .toList();
        return alias.size() == result.trace().size() ? alias : result.trace();
    }

    private void behaviour(Model model, TlcResult result, List<Map<String, Value>> states) {
        if (result.loop().isPresent()) {
            say(2264, ERROR, "The following behavior constitutes a counter-example:\n");
        } else {
            say(2121, ERROR, "The behavior up to this point is:");
        }
        for (int i = 0; i < states.size(); i++) {
            String action = i == 0 ? "<Initial predicate>" : textOf(actionOf(model, result, i));
            say(2217, STATE, (i + 1) + ": " + action + "\n" + Counterexample.asInTlc(states.get(i)) + "\n");
        }
        result.loop().ifPresent(to -> {
            if (to == states.size() - 1) {
                say(2218, STATE, (states.size() + 1) + ": Stuttering");
            } else {
                String back = given.isTool ? (to + 1) + ": Back to state: " : "Back to state " + (to + 1) + ": ";
                say(2122, given.isTool ? STATE : INFO, back + textOf(actionOf(model, result, states.size())) + "\n");
            }
        });
    }

    /** The action of a step, with its arguments. */
    private Label actionOf(Model model, TlcResult result, int step) {
        List<String> names = result.details().actions();
        String call = step < names.size() && !names.get(step).equals(Details.UNKNOWN) ? names.get(step) : "Next";
        Place place = statistics.stream()
                .flatMap(counts -> counts.actions().stream().map(Statistics.Count::action))
                .filter(action -> call.split("\\(", 2)[0].equals(action.name()))
                .map(Label::place)
                .reduce(Place.NOWHERE, (_, last) -> last);
        return placed(model, new Label(call, place));
    }

    /** An action without a known place gets the top of the root module. */
    private static Label placed(Model model, Label action) {
        Place top = new Place(model.module().getFileName().toString().replace(".tla", ""), 1, 1);
        return action.place().equals(Place.NOWHERE) ? new Label(action.name(), top) : action;
    }

    private static String textOf(Label action) {
        Place at = action.place();
        int end = at.column() + action.name().split("\\(", 2)[0].length() - 1;
        return "<%s line %d, col %d to line %d, col %d of module %s>"
                .formatted(action.name(), at.line(), at.column(), at.line(), end, at.module());
    }

    private void summary(Model model, Statistics all) {
        if (given.showsCoverage) {
            say(2201, INFO, "The coverage statistics at " + now());
            for (Statistics.Count count : all.actions()) {
                if (count.generated() > 0 || !count.action().place().equals(Place.NOWHERE)) {
                    int code = count.equals(all.actions().getFirst()) ? 2773 : 2772;
                    say(
                            code,
                            INFO,
                            textOf(placed(model, count.action())) + ": " + count.distinct() + ":" + count.generated());
                }
            }
            say(2202, INFO, "End of statistics.");
        }
        if (given.isTool || options.simulation().isPresent()) {
            sayProgress(all);
        }
        if (options.simulation().isPresent()) {
            say(
                    2210,
                    INFO,
                    "The number of states generated: %d\nSimulation using seed %d and aril 0"
                            .formatted(
                                    all.generated(), options.simulation().get().seed()));
        } else {
            say(
                    2199,
                    INFO,
                    "%d states generated, %d distinct states found, %d states left on queue."
                            .formatted(all.generated(), all.distinct(), all.queue()));
            say(2194, INFO, "The depth of the complete state graph search is " + all.depth() + ".");
        }
    }

    @Override
    public void close() {
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        String minutes = time.toMinutes() == 0 ? "" : "%02dmin ".formatted(time.toMinutes());
        say(
                2186,
                INFO,
                "Finished in %s at (%s)"
                        .formatted(
                                given.isTool
                                        ? time.toMillis() + "ms"
                                        : minutes + "%02ds".formatted(time.toSecondsPart()),
                                now()));
        given.userFile.ifPresent(_ -> printed.close());
    }

    private void say(int code, int kind, String text) {
        String prefix = switch (kind) {
            case ERROR -> "Error: ";
            case WARNING -> "Warning: ";
            case STATE -> "State ";
            default -> "";
        };
        String visible = Escaped.visible(text);
        System.out.println(
                given.isTool
                        ? "@!@!@STARTMSG %d:%d @!@!@\n%s\n@!@!@ENDMSG %1$d @!@!@".formatted(code, kind, visible)
                        : prefix + visible);
    }

    private static String now() {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").format(LocalDateTime.now(ZoneId.systemDefault()));
    }
}
