package dev.quorate.conformance.tlc;

import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.tlc.TlcResult.Verdict;
import dev.quorate.conformance.value.Value;
import dev.quorate.conformance.value.ValueParser;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses the output of TLC's option {@code -tool}: messages between marker lines, which contain a code and a class (1
 * is an error). The codes come from {@code tlc2.output.EC}, the exit statuses from {@code EC.ExitStatus}.
 */
final class TlcOutput {
    private static final Pattern START = Pattern.compile("@!@!@STARTMSG (-?\\d+):(\\d+) @!@!@");
    private static final Pattern END = Pattern.compile("@!@!@ENDMSG -?\\d+ @!@!@");
    private static final Pattern STATISTICS =
            Pattern.compile("([\\d,]+) states generated(?: \\([^)]*\\))?, ([\\d,]+) distinct states found");
    private static final Pattern DEPTH = Pattern.compile("depth of the complete state graph search is ([\\d,]+)");
    private static final Pattern NAMED = Pattern.compile(
            "(?:Invariant|Action property|property|properties) (\\w+)(?:[\\w, ]* were| is| was) violated");
    /**
     * Lines that do not help the author of a spec: stack traces of TLC and its parser, and the names of the files that
     * it reads.
     */
    private static final Pattern NOISE = Pattern.compile(
            "^at |^Parsing file|^Semantic processing|starting at line|^Residual stack trace|Exception$|^\\*\\*\\* Abort|^In module"
                    + "|^TLC threw an unexpected|^This was probably caused|^See the User Output|^: @!@!@");

    private static final Pattern POSTCONDITION = Pattern.compile("Postcondition (\\w+) .*is false");
    private static final Pattern QUEUE = Pattern.compile(" [1-9][\\d,]* states left on queue");
    private static final Pattern BACK = Pattern.compile("^(\\d+):");

    private static final int STATE = 2217;
    private static final int VIOLATED_BY_INITIAL_STATE = 2107;
    private static final int STUTTERING = 2218;
    private static final int BACK_TO_STATE = 2122;
    private static final int FINAL_STATISTICS = 2199;
    private static final int DEPTH_OF_SEARCH = 2194;
    private static final int CHECKS_LIVENESS = 2212;
    private static final int PROGRESS = 2200;
    private static final int SUCCESS = 2193;
    private static final int ERROR_CLASS = 1;
    private static final int BUG_CLASS = 2;

    /** TLC's exit status for an error without a status of its own. */
    private static final int GENERAL_ERROR = 255;

    /** Later errors are often consequences of the first ones. */
    private static final int PARSER_ERRORS = 5;

    private final Consumer<String> progress;
    private final List<String> errors = new ArrayList<>();
    private final List<String> unmarked = new ArrayList<>();
    private final List<Map<String, Value>> trace = new ArrayList<>();
    private OptionalInt loop = OptionalInt.empty();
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
     */
    TlcOutput(Consumer<String> progress) {
        this.progress = progress;
    }

    void line(String line) {
        Matcher start = START.matcher(line);
        if (start.matches()) {
            open.push(new Message(
                    Integer.parseInt(start.group(1)), Integer.parseInt(start.group(2)), new StringBuilder()));
        } else if (END.matcher(line).matches() && !open.isEmpty()) {
            Message ended = open.pop();
            String text = ended.text.toString().strip();
            if (open.isEmpty()) {
                message(ended.code, ended.messageClass, text);
            } else {
                open.peek().text.append(text).append('\n');
            }
        } else if (!open.isEmpty()) {
            open.peek().text.append(line).append('\n');
        } else if (line.startsWith(TlcProcess.VISITOR_MARK)) {
            visitorFailure = Optional.of(line.substring(TlcProcess.VISITOR_MARK.length()));
        } else if (!line.isBlank()) {
            unmarked.add(line);
        }
    }

    private void message(int code, int messageClass, String text) {
        switch (code) {
            case STATE -> addState(text.substring(text.indexOf('\n') + 1));
            case VIOLATED_BY_INITIAL_STATE -> {
                errors.add(text.substring(0, text.indexOf('\n')));
                addState(text.substring(text.indexOf('\n') + 1));
            }
            case SUCCESS -> isCompleted = true;
            case CHECKS_LIVENESS -> checksLiveness = true;
            case STUTTERING -> loop = OptionalInt.of(trace.size() - 1);
            case BACK_TO_STATE -> {
                Matcher back = BACK.matcher(text);
                if (back.find()) {
                    loop = OptionalInt.of(Integer.parseInt(back.group(1)) - 1);
                }
            }
            case FINAL_STATISTICS, PROGRESS -> {
                isCutShort = code == FINAL_STATISTICS && QUEUE.matcher(text).find();
                Matcher statistics = STATISTICS.matcher(text);
                if (statistics.find()) {
                    generated = number(statistics.group(1));
                    distinct = number(statistics.group(2));
                    if (code == PROGRESS) {
                        progress.accept(String.format("%,d states generated, %,d distinct", generated, distinct));
                    }
                }
            }
            case DEPTH_OF_SEARCH -> {
                Matcher search = DEPTH.matcher(text);
                if (search.find()) {
                    depth = Math.toIntExact(number(search.group(1)));
                }
            }
            default -> {
                if (messageClass == ERROR_CLASS || messageClass == BUG_CLASS) {
                    errors.add(text);
                }
            }
        }
    }

    private void addState(String text) {
        try {
            trace.add(ValueParser.parseState(text));
        } catch (IllegalArgumentException e) {
            throw new BadInputException(
                    "cannot read a value in TLC's counterexample; expected numbers, strings, "
                            + "booleans, model values, sets, sequences, records or functions of these: "
                            + e.getMessage(),
                    e);
        }
    }

    /** The result of a run that has ended. */
    TlcResult result(Model model, int exitStatus, Duration time) {
        // TLC has no exit status of its own for a syntax error in the configuration file.
        Verdict verdict = errors.stream().anyMatch(error -> error.contains(" in the configuration file at line "))
                ? Verdict.INVALID
                : verdict(exitStatus);
        if (verdict == Verdict.VERIFIED && isCutShort) {
            return stopped("the spec has ended the search early, with TLCSet(\"exit\", TRUE)", time);
        } else if (verdict == Verdict.VERIFIED
                && checksLiveness
                && model.configuration().mergesStates()) {
            return stopped(
                    "TLC has found no violation, but with a VIEW or a SYMMETRY it can miss those of liveness"
                            + " properties. Check them in a model without VIEW and SYMMETRY",
                    time);
        }
        return new TlcResult(
                verdict,
                exitStatus == 0 && verdict != Verdict.VERIFIED ? GENERAL_ERROR : exitStatus,
                verdict == Verdict.VIOLATED ? Optional.of(property(model, exitStatus)) : Optional.empty(),
                verdict == Verdict.VERIFIED ? "" : explanation(verdict, exitStatus),
                generated,
                distinct,
                depth,
                time,
                List.copyOf(trace),
                loop);
    }

    /** The result of a run that was stopped. */
    TlcResult stopped(String why, Duration time) {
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
        return switch (exitStatus) {
            case 0 -> {
                if (!errors.isEmpty()) {
                    yield Verdict.INVALID;
                }
                yield isCompleted && open.isEmpty() ? Verdict.VERIFIED : Verdict.UNDECIDED;
            }
            case 10, 11, 12, 13 -> Verdict.VIOLATED;
            case 14, 75, 76, 77, 150, 151, 152 -> Verdict.INVALID;
            default -> Verdict.UNDECIDED;
        };
    }

    /**
     * The name of the violated property. TLC 1.7.3 does not name temporal properties, so this works only if the model
     * has just one.
     */
    private String property(Model model, int exitStatus) {
        if (exitStatus == 10) {
            Matcher postcondition = POSTCONDITION.matcher(String.join("\n", errors));
            return postcondition.find() ? postcondition.group(1) : "assumption";
        } else if (exitStatus == 11) {
            return "deadlock";
        }
        for (String error : errors) {
            Matcher named = NAMED.matcher(error);
            if (named.find()) {
                return named.group(1);
            }
        }
        List<String> properties = model.configuration().properties();
        return properties.size() == 1
                ? properties.get(0)
                : "one of " + String.join(", ", properties)
                        + " (TLC does not say which; put them in separate models to find out)";
    }

    private String explanation(Verdict verdict, int exitStatus) {
        if (visitorFailure.isPresent()) {
            return visitorFailure.get();
        }
        if (exitStatus == 0 && errors.isEmpty()) {
            return "TLC ended without saying that it had completed the search";
        }
        // The parser prints its errors without marker lines.
        List<String> parserErrors = ParserMessages.of(unmarked);
        if (exitStatus == 150 && !parserErrors.isEmpty()) {
            return parserErrors.stream().distinct().limit(PARSER_ERRORS).collect(Collectors.joining("\n"));
        }
        String text = (verdict == Verdict.INVALID && exitStatus == 150 ? unmarked : errors)
                .stream()
                        .flatMap(String::lines)
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !NOISE.matcher(line).find())
                        .distinct()
                        .collect(Collectors.joining("\n"));
        if (text.isEmpty()) {
            text = unmarked.stream().limit(5).collect(Collectors.joining("\n"));
        }
        return text.isEmpty() ? "TLC ended with status " + exitStatus + " and without a message" : text;
    }

    private static long number(String text) {
        return Long.parseLong(text.replace(",", ""));
    }
}
