package dev.quorate.checker.output;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.source.ModuleText;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.SourceLine;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tlc2.output.EC;

/**
 * The errors that TLC has printed, and what they mean. The first one decides. TLC's exit status cannot: it is 255 for
 * {@code Head(<<>>)} and for a full disk, and 10 for a false assumption and for one that cannot be evaluated.
 *
 * <p>Where TLC has one code for several causes, its words decide between them. None of these verdicts is "verified".
 */
final class TlcErrors {
    private static final int NESTED_EXPRESSIONS = 2103;
    private static final int FALSE_ASSUMPTION = 2104;
    private static final int FAILED_ASSUMPTION = 2105;
    private static final int INCOMPLETE_STEP = 2109;
    private static final int DEADLOCK = 2114;

    /** The messages that only accompany an error: the two headings of a trace, and the two kinds of call stack. */
    private static final Set<Integer> ACCOMPANYING = Set.of(2121, 2264, NESTED_EXPRESSIONS, 2147);

    /** After an invariant or an action property, TLC's own replay may go on and print the stack of another error. */
    private static final Set<Integer> WITHOUT_STACK = Set.of(2111, 2113);

    /** Initial states without an action, and temporal formulas that TLC does not support. */
    private static final Set<Integer> UNSUPPORTED = Set.of(2115, 2213, 2214, 2249, 2253);

    /** What a version of TLC lacks. These errors have no code of their own. */
    private static final Pattern MISSING = Pattern.compile("NoClassDefFoundError|NoSuch(Method|Field)Error"
            + "|does not support action composition|encountered a temporal formula");

    /** Memory, the disk, and bugs of TLC. */
    private static final Set<Integer> SYSTEM = Set.of(
            EC.SYSTEM_OUT_OF_MEMORY,
            EC.SYSTEM_OUT_OF_MEMORY_TOO_MANY_INIT,
            EC.SYSTEM_OUT_OF_MEMORY_LIVENESS,
            EC.SYSTEM_ERROR_READING_POOL,
            EC.SYSTEM_CHECKPOINT_RECOVERY_CORRUPT,
            EC.SYSTEM_ERROR_WRITING_POOL,
            EC.TLC_BUG,
            EC.SYSTEM_DISKGRAPH_ACCESS,
            EC.SYSTEM_DISK_IO_ERROR_FOR_FILE,
            EC.SYSTEM_METADIR_EXISTS,
            EC.SYSTEM_METADIR_CREATION_ERROR,
            EC.SYSTEM_UNABLE_TO_OPEN_FILE,
            EC.SYSTEM_ERROR_READING_STATES,
            EC.SYSTEM_ERROR_WRITING_STATES,
            // The bundled TLC has no name for this code.
            2254);

    private static final Pattern RESOURCES =
            Pattern.compile("lang\\.OutOfMemoryError|Java heap space|GC overhead|ran out of memory|No space left"
                    + "|Too many possible next states|exception was a java\\.n?io");
    private static final Pattern EVALUATION = Pattern.compile("Attempted to|In evaluation|Overflow|StackOverflowError");
    private static final String ASSERT = "The first argument of Assert evaluated to FALSE";

    /** The values of a spec may contain any text, so they must decide nothing. */
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");

    /** After these words, TLC may print values without quotes. */
    private static final Pattern BEFORE_VALUES =
            Pattern.compile("Attempted to (?!apply the operator overridden)|In evaluation|" + ASSERT);

    private static final Pattern NAMED = Pattern.compile(
            "^(?:Invariant|Postcondition|(?:Action p|Temporal p|P)ropert(?:y|ies)) (?!line \\d)(.+?) (?:is|was|were|at) ");

    private record Printed(int code, String text) {}

    private record Place(String module, int line, int column) {}

    private final List<Printed> printed = new ArrayList<>();

    void add(int code, String text) {
        printed.add(new Printed(code, text));
    }

    boolean isEmpty() {
        return printed.isEmpty();
    }

    private Printed first() {
        return printed.stream()
                .filter(error -> !ACCOMPANYING.contains(error.code))
                .findFirst()
                .orElse(printed.get(0));
    }

    /**
     * The verdict, if there is an error.
     *
     * @param hasStarted whether TLC had begun to compute states
     */
    Verdict verdict(int exitStatus, boolean hasStarted) {
        Printed first = first();
        String text = STRING.matcher(first.text).replaceAll("");
        Matcher values = BEFORE_VALUES.matcher(text);
        String cause = values.find() ? text.substring(0, values.end()) : text;
        if (TlcMessages.isViolation(first.code)) {
            return Verdict.VIOLATED;
        } else if (exitStatus == 150
                || exitStatus == 151
                || UNSUPPORTED.contains(first.code)
                || MISSING.matcher(cause).find()) {
            return Verdict.INVALID;
        } else if (cause.contains(ASSERT)) {
            return Verdict.VIOLATED;
        } else if (SYSTEM.contains(first.code) || RESOURCES.matcher(cause).find()) {
            return Verdict.UNDECIDED;
        }
        boolean isEvaluation = hasStarted
                || first.code == FAILED_ASSUMPTION
                || EVALUATION.matcher(first.text).find();
        return isEvaluation ? Verdict.ERROR : Verdict.INVALID;
    }

    /**
     * The name of the violated property. If TLC names several, it is the one that the model expects, or else the first.
     * TLC 1.7.3 does not name temporal properties, so this works only if the model has just one.
     */
    String property(Model model) {
        Printed first = first();
        if (first.code == FALSE_ASSUMPTION) {
            return "assumption";
        } else if (first.code == DEADLOCK) {
            return "deadlock";
        } else if (!TlcMessages.isViolation(first.code)) {
            return "assertion";
        }
        Matcher named = NAMED.matcher(first.text);
        if (named.find()) {
            List<String> names = List.of(named.group(1).split(",? and |, ", -1));
            String name = model.expectation().violates().filter(names::contains).orElse(names.get(0));
            return first.text.startsWith("Postcondition") ? name : model.nameOf(name);
        }
        List<String> properties = model.configuration().properties();
        return properties.size() == 1
                ? properties.get(0)
                : "one of " + String.join(", ", properties)
                        + " (TLC does not say which; put them in separate models to find out)";
    }

    /** The whole text of the first error. An assumption gets its name. */
    String message(ModuleTexts modules) {
        Printed first = first();
        String message = TlcMessages.whole(first.text);
        if (first.code != FALSE_ASSUMPTION && first.code != FAILED_ASSUMPTION) {
            return message;
        }
        String name = placesIn(first.text)
                .findFirst()
                .flatMap(place ->
                        modules.own(place.module).flatMap(module -> module.nameOfAssumption(place.line, place.column)))
                .map(found -> found + " ")
                .orElse("");
        return message.replaceFirst("[Aa]ssumption ", "$0" + name + "at ");
    }

    /** An error after a violation. TLC has then failed to compute the counterexample again, and has printed only its beginning. */
    Optional<String> inTrace() {
        return printed.stream()
                .filter(error -> TlcMessages.isViolation(first().code)
                        && !TlcMessages.isViolation(error.code)
                        && !ACCOMPANYING.contains(error.code))
                .findFirst()
                .map(Printed::text);
    }

    /** The whole texts of all errors. */
    String messages() {
        return printed.stream()
                .filter(error -> !ACCOMPANYING.contains(error.code))
                .map(error -> TlcMessages.whole(error.text))
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /**
     * The lines of the first error, as in {@link TlcResult.Details}; none for a violated property.
     *
     * @param lastStep TLC's heading of the last state of the trace, which has the place of the action
     */
    List<SourceLine> lines(ModuleTexts modules, String lastStep) {
        List<SourceLine> lines = new ArrayList<>();
        for (Place place : places(lastStep)) {
            Optional<ModuleText> module = modules.own(place.module);
            boolean isBesideRoot = module.filter(modules::isBesideRoot).isPresent();
            if (isBesideRoot || (module.isPresent() && lines.isEmpty())) {
                lines.add(module.orElseThrow().lineAt(place.line, place.column));
            }
            if (isBesideRoot) {
                break;
            }
        }
        return lines;
    }

    /** The places of the first error, the innermost first. */
    private List<Place> places(String lastStep) {
        Printed first = first();
        if (first.code == FALSE_ASSUMPTION || first.code == INCOMPLETE_STEP) {
            return placesIn(first.text + lastStep).toList();
        } else if (TlcMessages.isViolation(first.code)) {
            return List.of();
        }
        List<Place> places = new ArrayList<>();
        printed.stream()
                .filter(error -> error.code == NESTED_EXPRESSIONS && !WITHOUT_STACK.contains(first.code))
                .flatMap(error -> placesIn(error.text))
                .forEach(places::add);
        Collections.reverse(places);
        printed.stream()
                .filter(error -> error.code != NESTED_EXPRESSIONS)
                .forEach(error -> placesIn(error.text).forEach(places::add));
        return Collections.unmodifiableList(places);
    }

    private static Stream<Place> placesIn(String text) {
        return TlcMessages.PLACE
                .matcher(text)
                .results()
                .map(found ->
                        new Place(found.group(3), Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))))
                .filter(place -> place.line > 0);
    }
}
