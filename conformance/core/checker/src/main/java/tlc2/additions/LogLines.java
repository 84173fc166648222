package tlc2.additions;

import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.SourceLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.corrections.Definitions;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.IdThread;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * Finds out how far a trace spec has followed its log. Such specs have no common form, but they all take the current line
 * with an expression like {@code Log[l]}, whose index depends on the state.
 */
public final class LogLines {
    private static final String GONE = "(the log has changed)";
    private static final IdentityHashMap<Value, SourceLine> LINES = new IdentityHashMap<>();
    private static final Set<SourceLine> REACHED = new HashSet<>();

    /**
     * The last state that has read a line with a plain name as its index. Only its first such read counts, because a
     * spec may look ahead.
     */
    private static TLCState state;

    private static SourceLine last;

    /** Whether the spec has used just a name as an index. From then on, {@code Log[l - 1]} and the like do not count. */
    private static boolean hasPlainIndex;

    /** The first line that ENABLED has taken in a state that is only being checked, or null. */
    private static SourceLine tried;

    /** That line, if the last such ENABLED was false; otherwise null. */
    private static SourceLine refused;

    private LogLines() {}

    static synchronized void forget() {
        LINES.clear();
        REACHED.clear();
        state = null;
        last = null;
        refused = null;
        tried = null;
        hasPlainIndex = false;
    }

    static synchronized void add(Value value, SourceLine line) {
        LINES.put(value, line);
    }

    /** Called with the value of each expression. */
    @SuppressWarnings("ReferenceEquality")
    public static Value evaluated(
            Value value, Tool tool, SemanticNode expression, Context context, TLCState now, int control) {
        if (LINES.isEmpty() || now == state) {
            return value;
        }
        if (value instanceof RecordValue || value instanceof TupleValue) {
            if (now == IdThread.getCurrentState()) {
                note(value, tool, expression, context, now);
            } else if (EvalControl.isEnabled(control)) {
                noteTried(value, tool, expression, context);
            }
        } else if (tried != null && !EvalControl.isEnabled(control) && isCallOf("ENABLED", expression)) {
            endTrying(((BoolValue) value).val);
        }
        return value;
    }

    private static boolean isCallOf(String operator, SemanticNode expression) {
        return expression instanceof OpApplNode call
                && call.getOperator().getName().equals(operator);
    }

    private static synchronized void noteTried(Value value, Tool tool, SemanticNode expression, Context context) {
        if (tried == null && LINES.containsKey(value) && Definitions.dependsOnState(tool, expression, context)) {
            tried = LINES.get(value);
        }
    }

    /** With the invariant {@code ENABLED Next}, the search stops before it explores the state that has the wrong line. */
    private static synchronized void endTrying(boolean isEnabled) {
        if (tried != null) {
            refused = isEnabled ? null : tried;
        }
        tried = null;
    }

    private static synchronized void note(
            Value value, Tool tool, SemanticNode expression, Context context, TLCState now) {
        if (!LINES.containsKey(value) || !Definitions.dependsOnState(tool, expression, context)) {
            return;
        }
        boolean isPlain = expression instanceof OpApplNode line
                && isCallOf("$FcnApply", line)
                && line.getArgs()[1] instanceof OpApplNode index
                && index.getArgs().length == 0;
        if (isPlain && !hasPlainIndex) {
            hasPlainIndex = true;
            REACHED.clear();
        }
        state = isPlain ? now : state;
        if (isPlain == hasPlainIndex && REACHED.add(LINES.get(value))) {
            last = LINES.get(value);
            refused = null;
        }
    }

    /** The last line that the search has come to. */
    public static synchronized Optional<SourceLine> last() {
        return Optional.ofNullable(refused == null || REACHED.contains(refused) ? last : refused)
                .map(line -> line.text().isEmpty() ? new SourceLine(line.file(), line.line(), 1, textOf(line)) : line);
    }

    /** A long log is read again. */
    private static String textOf(SourceLine line) {
        try (BufferedReader log = TextFile.open(line.file())) {
            return log.lines()
                    .skip(line.line() - 1L)
                    .findFirst()
                    .filter(text -> !text.isBlank())
                    .orElse(GONE);
        } catch (IOException | UncheckedIOException e) {
            return GONE;
        }
    }
}
