package tlc2.corrections;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.ExprNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.TraceApp;
import tlc2.tool.impl.Tool;
import tlc2.util.BufferedRandomAccessFile;
import tlc2.util.Context;
import tlc2.value.impl.EvaluatingValue;

/**
 * TLC rebuilds a counterexample from fingerprints, and takes the first step that fits. With a VIEW, that may be one which a
 * constraint has excluded from the search, and which differs in a hidden variable. And after an error on the way, it ends the
 * counterexample without a word.
 */
public final class Counterexamples {
    private Counterexamples() {}

    /** Reads the number of a worker: one byte, or negated in two. TLC shifts the first of two too far. */
    public static int readWorker(BufferedRandomAccessFile file) throws IOException {
        int first = file.readByte();
        return first >= 0 ? first : -(first << Byte.SIZE | file.readUnsignedByte());
    }

    /** Called with the step that TLC has found to a fingerprint, or null. Returns the first one within the constraints, if there is one. */
    public static TLCStateInfo allowedStep(TLCStateInfo found, Tool tool, long fingerprint, TLCState from) {
        if (found == null || isAllowed(tool, from, found.state)) {
            return found;
        }
        for (Action action : tool.getActions()) {
            StateVec next = tool.getNextStates(action, from);
            for (int i = 0; i < next.size(); i++) {
                TLCState to = next.elementAt(i);
                if (to.fingerPrint() == fingerprint && isAllowed(tool, from, to)) {
                    to.setPredecessor(from);
                    return new TLCStateInfo(to, action.getLocation());
                }
            }
        }
        return found;
    }

    /** The same for an initial state. */
    public static TLCStateInfo allowedStart(TLCStateInfo found, Tool tool, long fingerprint) {
        if (found == null || isAllowed(tool, null, found.state)) {
            return found;
        }
        StateVec all = tool.getInitStates();
        return IntStream.range(0, all.size())
                .mapToObj(all::elementAt)
                .filter(state -> state.fingerPrint() == fingerprint && isAllowed(tool, null, state))
                .findFirst()
                .map(TLCStateInfo::new)
                .orElse(found);
    }

    /** Replaces its search for the action of a step. That also evaluates steps that the search had not come to, and which may fail. */
    public static TLCStateInfo step(TraceApp tool, TLCState to, TLCState from) {
        try {
            // A random action may not take this step again.
            return Objects.requireNonNullElse(tool.getState(to, from), new TLCStateInfo(to, "?"));
        } catch (RuntimeException | StackOverflowError e) {
            return new TLCStateInfo(to, "?");
        }
    }

    /** Whether a step with the right fingerprint may stand in a counterexample. An initial state comes from null. */
    public static boolean isAllowed(Tool tool, TLCState from, TLCState to) {
        return (tool.getViewSpec() == null && !tool.hasSymmetry())
                || constraintsUseTrace(tool)
                || (tool.isInModel(to) && (from == null || tool.isInActions(from, to)));
    }

    /** {@code TLCExt!Trace} rebuilds a path itself, and has no value while one is rebuilt. */
    private static boolean constraintsUseTrace(Tool tool) {
        List<ExprNode> constraints = Stream.concat(
                        Stream.of(tool.getModelConstraints()), Stream.of(tool.getActionConstraints()))
                .toList();
        return Definitions.usedBy(tool, constraints).stream()
                .anyMatch(name -> name.getName().equals("Trace")
                        && tool.lookup(name, Context.Empty, false) instanceof EvaluatingValue);
    }
}
