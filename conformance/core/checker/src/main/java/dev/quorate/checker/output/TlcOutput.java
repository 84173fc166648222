package dev.quorate.checker.output;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.source.ParserMessages;
import dev.quorate.checker.tlc.SourceLine;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Details;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.value.ValuePool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the output of TLC's option {@code -tool}: messages between marker lines, which contain a code and a class (1
 * is an error). The codes come from {@code tlc2.output.EC}, the exit statuses from {@code EC.ExitStatus}.
 */
public final class TlcOutput {
    /** Starts the line that explains why the visitor failed. */
    public static final String VISITOR_MARK = "@!@!@VISITOR ";

    /** The code of our message that no state stands for another. */
    public static final int NOT_MERGED = 9007;

    /** Inside a message, the marker of a nested one may follow some text. */
    private static final Pattern START = Pattern.compile("(.*)@!@!@STARTMSG (-?\\d+):(\\d+) @!@!@");

    private static final Pattern END = Pattern.compile("@!@!@ENDMSG -?\\d+ @!@!@(.*)");
    private static final Pattern STATISTICS =
            Pattern.compile("([\\d,]+) states generated(?: \\([^)]*\\))?, ([\\d,]+) distinct states found");
    private static final Pattern SIMULATED = Pattern.compile("([\\d,]+) states (generated|checked)");
    private static final Pattern DEPTH = Pattern.compile("depth of the complete state graph search is ([\\d,]+)");
    private static final Pattern ACTION = Pattern.compile("<(.+?) line (\\d+), col .* of module (\\w+)>");
    private static final Pattern INITIAL_STATE =
            Pattern.compile("(?s)(.*?)\\s(?:by|While working on) the initial state:\\n(.*)");
    private static final Pattern VARIABLE = Pattern.compile("(?m)(?:\\A|^/\\\\ )(\\w+) = ");

    /** Lines that do not help the author of a spec: stack traces of the parser, and the files that it reads. */
    private static final Pattern PARSER_NOISE = Pattern.compile("^\\s*at |^Parsing file|^Semantic processing|^Linting"
            + "|starting at line|^Residual stack trace|AbortException$|^\\*\\*\\* Abort|^In module");

    private static final Pattern QUEUE = Pattern.compile(" [1-9][\\d,]* states left on queue");
    private static final Pattern BACK = Pattern.compile("^(\\d+):");

    private static final int STATE = 2217;
    private static final int PARSED = 2185;
    private static final int COMPUTING_STATES = 2189;

    private static final int FINISHED = 2186;
    private static final int SIMULATION = 2188;
    private static final int SIMULATION_PROGRESS = 2209;
    private static final int GARBAGE_COLLECTOR = 2401;
    private static final int STUTTERING = 2218;
    private static final int BACK_TO_STATE = 2122;
    private static final int FINAL_STATISTICS = 2199;
    private static final int DEPTH_OF_SEARCH = 2194;
    private static final int CHECKS_LIVENESS = 2212;
    private static final int PROGRESS = 2200;
    private static final int SUCCESS = 2193;
    private static final int ERROR_CLASS = 1;
    private static final int BUG_CLASS = 2;
    private static final int WARNING_CLASS = 3;

    /** TLC's exit status for an error without a status of its own. */
    private static final int GENERAL_ERROR = 255;

    /** Later errors are often consequences of the first ones. */
    private static final int PARSER_ERRORS = 5;

    private final Consumer<String> progress;
    private final Consumer<String> printed;
    private final TlcErrors errors = new TlcErrors();

    /** The parser prints without marker lines. After it, only the spec does. */
    private final List<String> parser = new ArrayList<>();

    /** The line above each state of the trace, and the one about its loop. */
    private final List<String> headings = new ArrayList<>();

    private final List<Map<String, Value>> trace = new ArrayList<>();
    private OptionalInt loop = OptionalInt.empty();

    /** Null if the trace does not fit into memory. */
    private ValuePool pool = new ValuePool();

    /** The codes of the messages that are only looked up. */
    private final Set<Integer> told = new HashSet<>();

    private boolean isParsed;
    private boolean hasStarted;
    private boolean checksLiveness;
    private long generated;
    private long distinct;
    private int depth;
    private boolean isCompleted;

    /** Whether states were still waiting. After {@code TLCSet("exit", TRUE)}, TLC reports success all the same. */
    private boolean isCutShort;

    private Optional<String> visitorFailure = Optional.empty();

    /** The messages that have started but not ended. They can be nested: an error may contain the reason for it. */
    private final Deque<Message> open = new ArrayDeque<>();

    private record Message(int code, int messageClass, StringBuilder text) {}

    /**
     * A parser that has not read anything yet.
     *
     * @param progress receives TLC's progress messages, one line at a time
     * @param printed receives the lines that the spec prints, and TLC's warnings
     */
    public TlcOutput(Consumer<String> progress, Consumer<String> printed) {
        this.progress = progress;
        this.printed = printed;
    }

    /** Reads the next line. */
    public void line(String line) {
        Matcher start = START.matcher(line);
        Matcher end = END.matcher(line);
        if (line.endsWith("@") && start.matches()) {
            text(start.group(1));
            open.push(new Message(
                    Integer.parseInt(start.group(2)), Integer.parseInt(start.group(3)), new StringBuilder()));
        } else if (end.matches() && !open.isEmpty()) {
            Message ended = open.pop();
            String text = ended.text.toString().strip();
            if (open.isEmpty()) {
                message(ended.code, ended.messageClass, text);
            } else {
                text(text + end.group(1));
            }
        } else {
            text(line);
        }
    }

    private void text(String line) {
        if (line.isBlank()) {
            return;
        } else if (!open.isEmpty()) {
            open.peek().text.append(line).append('\n');
        } else if (line.startsWith(VISITOR_MARK)) {
            visitorFailure = Optional.of(line.substring(VISITOR_MARK.length()));
        } else if (!isParsed) {
            parser.add(line);
        } else if (errors.isEmpty()) {
            // After an error, TLC evaluates the steps that lead to it again.
            printed.accept(line);
        }
    }

    private void message(int code, int messageClass, String text) {
        if (pool == null && (code == STUTTERING || code == BACK_TO_STATE)) {
            printed.accept(text);
        }
        switch (code) {
            case STATE -> addState(text);
            case PARSED -> {
                isParsed = true;
                ParserMessages.of(parser).stream()
                        .distinct()
                        .map(TlcMessages::warning)
                        .forEach(printed);
            }
            case COMPUTING_STATES -> hasStarted = true;

            case NOT_MERGED, SIMULATION -> told.add(code);
            case FINISHED -> isCompleted |= told.contains(SIMULATION);
            case SIMULATION_PROGRESS ->
                SIMULATED.matcher(text).results().forEach(found -> {
                    generated = number(found.group(1));
                    progress.accept(String.format("%,d states generated", generated));
                });
            case SUCCESS -> isCompleted = true;
            case CHECKS_LIVENESS -> checksLiveness = true;
            case STUTTERING -> endWithStuttering(text);
            case BACK_TO_STATE -> {
                Matcher back = BACK.matcher(text);
                if (back.find()) {
                    loop = OptionalInt.of(Integer.parseInt(back.group(1)) - 1);
                    headings.add(text);
                }
            }
            case FINAL_STATISTICS -> {
                statistics(text);
                isCutShort = QUEUE.matcher(text).find();
            }
            case PROGRESS -> {
                statistics(text);
                progress.accept(String.format("%,d states generated, %,d distinct", generated, distinct));
            }
            case DEPTH_OF_SEARCH -> {
                Matcher search = DEPTH.matcher(text);
                if (search.find()) {
                    depth = Math.toIntExact(number(search.group(1)));
                }
            }
            default -> {
                if (messageClass == ERROR_CLASS || messageClass == BUG_CLASS) {
                    error(code, text);
                } else if (messageClass == WARNING_CLASS && code != GARBAGE_COLLECTOR) {
                    printed.accept(TlcMessages.warning(text));
                }
            }
        }
    }

    private void statistics(String text) {
        Matcher statistics = STATISTICS.matcher(text);
        if (statistics.find()) {
            generated = number(statistics.group(1));
            distinct = number(statistics.group(2));
        }
    }

    /** An initial state is not printed as a trace, but as the end of the message about it. */
    private void error(int code, String text) {
        Matcher initial = INITIAL_STATE.matcher(text);
        if (!initial.matches()) {
            errors.add(code, text);
            return;
        }
        Map<String, Value> state = state(initial.group(2));
        if (trace.isEmpty()) {
            trace.add(state);
            headings.add("");
        }
        String unassigned = state.keySet().stream()
                .filter(name -> state.get(name).equals(Value.model("null")))
                .collect(Collectors.joining(", "));
        boolean isIncomplete = initial.group(1).equals(TlcMessages.INCOMPLETE);
        errors.add(code, initial.group(1) + (isIncomplete ? ": no initial value is given to " + unassigned : ""));
    }

    /** Never fails. The parts of a value that spans several lines are indented. */
    private static Map<String, Value> state(String text) {
        List<MatchResult> variables = VARIABLE.matcher(text).results().toList();
        Map<String, Value> state = new LinkedHashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            int end = i + 1 < variables.size() ? variables.get(i + 1).start() : text.length();
            state.put(
                    variables.get(i).group(1),
                    ValueParser.parseOrKeep(text.substring(variables.get(i).end(), end)));
        }
        return state;
    }

    /** The result of a run that has ended. */
    public TlcResult result(Model model, ModuleTexts modules, TlcOptions options, int exitStatus, Duration time) {
        boolean hasPostcondition = ModelFile.code(model.text()).matches("(?s).*\\bPOSTCONDITIONS?\\b.*");
        // TLC goes on with the postcondition, which may have errors of its own.
        errors.inTrace().filter(any -> !hasPostcondition).ifPresent(why -> {
            printed.accept(TlcMessages.warning("TLC could not rebuild the counterexample: " + why));
            trace.clear();
            headings.clear();
            loop = OptionalInt.empty();
        });
        TlcResult result = ofTlc(model, modules, exitStatus, time);
        boolean isMerged = model.configuration().mergesStates() && !told.contains(NOT_MERGED);
        if (result.verdict() != Verdict.VERIFIED) {
            return result;
        } else if (isCutShort) {
            String why = "the spec has ended the search early, with TLCSet(\"exit\", TRUE)";
            // A trace spec ends when it has matched its log, and its postcondition says so.
            return hasPostcondition ? result.onlyTested(why) : stopped(why, time);
        } else if (options.simulation().isPresent()) {
            return result.onlyTested(
                    "random behaviours, with " + options.simulation().get());
        } else if (checksLiveness && isMerged && distinct > 0) {
            String why =
                    "a VIEW or a SYMMETRY may have merged or split states, and then TLC can miss a violation of liveness";
            return options.acceptsView()
                    ? result.onlyTested(why)
                    : stopped(
                            "TLC has found no violation, but " + why
                                    + ".\nCheck it in a model without VIEW and SYMMETRY."
                                    + " For a folder, --accept-view takes TLC's answer.",
                            time);
        }
        return result;
    }

    /** Whether TLC has taken a property for liveness, and so has looked only at fair behaviours. */
    public boolean checksLiveness() {
        return checksLiveness;
    }

    private TlcResult ofTlc(Model model, ModuleTexts modules, int exitStatus, Duration time) {
        Verdict verdict = verdict(exitStatus);
        boolean isFound = verdict == Verdict.VIOLATED || verdict == Verdict.ERROR;
        List<SourceLine> places =
                isFound ? errors.lines(modules, headings.isEmpty() ? "" : headings.getLast()) : List.of();
        return new TlcResult(
                verdict,
                exitStatus == 0 && verdict != Verdict.VERIFIED ? GENERAL_ERROR : exitStatus,
                verdict == Verdict.VIOLATED ? Optional.of(errors.property(model)) : Optional.empty(),
                verdict == Verdict.VERIFIED
                        ? ""
                        : modules.explained(isFound ? errors.message(modules) : explanation(exitStatus)),
                generated,
                distinct,
                depth,
                time,
                isFound ? List.copyOf(trace) : List.of(),
                loop,
                new Details(
                        places,
                        headings.stream().map(TlcOutput::action).toList(),
                        List.of(),
                        Optional.empty(),
                        List.of()));
    }

    /**
     * TLC also reports stuttering after a longer loop, which it has printed up to the repetition of its first state.
     * The message then has the number of the loop's second state.
     */
    private void endWithStuttering(String text) {
        int last = trace.size() - 1;
        Matcher second = BACK.matcher(text);
        int first = second.find() ? Integer.parseInt(second.group(1)) - 2 : last;
        boolean isLonger = first >= 0 && first < last && !told.contains(SIMULATION);
        if (isLonger) {
            // Its heading stays, as that of the step back.
            trace.remove(last);
        }
        loop = OptionalInt.of(isLonger ? first : last);
    }

    private void addState(String text) {
        headings.add(text.lines().findFirst().orElse(""));
        if (pool == null) {
            text.lines().forEach(printed);
            trace.add(Map.of());
            return;
        }
        trace.add(pool.share(state(text.substring(text.indexOf('\n') + 1))));
        if (pool.isFull()) {
            printTrace();
        }
    }

    /** Of a trace that is too large, only the length and the loop are kept. */
    private void printTrace() {
        pool = null;
        printed.accept(TlcMessages.warning("the counterexample is too large to be explained (--memory gives it more)"));
        for (int i = 0; i < trace.size(); i++) {
            printed.accept(headings.get(i));
            trace.get(i).forEach((name, value) -> printed.accept("/\\ " + name + " = " + value));
        }
        trace.replaceAll(state -> Map.of());
    }

    /** TLC calls an action without a name "Action". */
    private static String action(String heading) {
        Matcher action = ACTION.matcher(heading);
        if (!action.find()) {
            return Details.UNKNOWN;
        }
        return action.group(1).equals("Action")
                ? "the action at %s.tla:%s".formatted(action.group(3), action.group(2))
                : action.group(1);
    }

    /** The result of a run that was stopped. */
    public TlcResult stopped(String why, Duration time) {
        return new TlcResult(
                Verdict.UNDECIDED,
                -1,
                Optional.empty(),
                why,
                generated,
                distinct,
                0,
                time,
                List.of(),
                OptionalInt.empty());
    }

    /** TLC can print an error, stop, and still exit with 0. So success needs its word, and no error. */
    private Verdict verdict(int exitStatus) {
        if (visitorFailure.isPresent()) {
            return Verdict.UNDECIDED;
        } else if (!errors.isEmpty()) {
            return errors.verdict(exitStatus, hasStarted);
        }
        return exitStatus == 0 && isCompleted && open.isEmpty() ? Verdict.VERIFIED : Verdict.UNDECIDED;
    }

    /** Why there is no verdict. */
    private String explanation(int exitStatus) {
        if (visitorFailure.isPresent()) {
            return visitorFailure.get();
        }
        if (exitStatus == 0 && errors.isEmpty()) {
            return "TLC ended without saying that it had completed the search";
        }
        List<String> parserErrors = ParserMessages.of(parser);
        if (exitStatus == 150 && !parserErrors.isEmpty()) {
            return parserErrors.stream().distinct().limit(PARSER_ERRORS).collect(Collectors.joining("\n"));
        }
        Stream<String> unmarked = exitStatus == 150 || errors.isEmpty() ? parser.stream() : Stream.empty();
        String text = Stream.concat(unmarked, errors.messages().lines())
                .filter(line -> !PARSER_NOISE.matcher(line).find())
                .collect(Collectors.joining("\n"));
        return text.isEmpty() ? "TLC ended with status " + exitStatus + " and without a message" : text;
    }

    private static long number(String text) {
        return Long.parseLong(text.replace(",", ""));
    }
}
