package tlc2.corrections;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.output.TlcOutput;
import dev.quorate.checker.tlc.TlcMessages;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tlc2.additions.NewKeywords;
import tlc2.additions.Overrides;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.output.StatePrinter;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.impl.Tool;
import tlc2.util.FP64;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.SubsetValue;
import util.Assert;
import util.UniqueString;

/** What TLC's simulation leaves out, or gets wrong. */
public final class Simulations {
    /** Successors of the present state that a constraint excludes; null if none was found. A simulation has one worker. */
    private static StateVec excluded;

    private static long steps;

    /** The variables whose values must stay lazy. */
    private static final Set<UniqueString> TOO_LARGE = new HashSet<>();

    private Simulations() {}

    /** Replaces the simulator's search for initial states, which ignores what a property says about them. */
    public static StateVec initialStates(ITool tool) {
        if (NewKeywords.hasPostcondition()) {
            Assert.fail(Overrides.UNSUPPORTED
                    + "a POSTCONDITION after a simulation. Choose an official TLC with --tla2tools.");
        }
        MP.printMessage(EC.TLC_COMPUTING_INIT);
        if (!tool.livenessIsTrue()) {
            String names = String.join(", ", new TreeSet<>(List.of(((Tool) tool).getImpliedTemporalNames())));
            TlcMessages.print(
                    TlcOutput.UNCHECKED,
                    "the liveness in " + TlcMessages.whole(names)
                            + ", because a simulation tests only []P and [][A]_v");
        }
        StateVec states = tool.getInitStates();
        for (int i = 0; i < states.size(); i++) {
            for (int k = 0; k < tool.getImpliedInits().length; k++) {
                if (!tool.isValid(tool.getImpliedInits()[k], states.elementAt(i))) {
                    Assert.fail(EC.TLC_PROPERTY_VIOLATED_INITIAL, new String[] {
                        tool.getImpliedInitNames()[k], states.elementAt(i).toString()
                    });
                }
            }
        }
        StateVec kept = without(states, state -> !tool.isInModel(state) && keepsInvariants(tool, state));
        if (kept.empty() && !states.empty()) {
            Assert.fail("No initial state satisfies the CONSTRAINT, so there is nothing to simulate.");
        }
        return kept;
    }

    /**
     * Replaces its search for the steps of an action. It would draw one that a constraint excludes, and end the behaviour there.
     * Such a step stays only if it violates something, because a complete search reports that, too.
     */
    public static StateVec nextStates(ITool tool, Action action, TLCState from) {
        StateVec all = tool.getNextStates(action, from);
        StateVec kept = without(
                all,
                to -> !(tool.isInModel(to) && tool.isInActions(from, to))
                        && keepsInvariants(tool, to)
                        && Arrays.stream(tool.getImpliedActions())
                                .allMatch(property -> tool.isValid(property, from, to)));
        if (kept.size() < all.size()) {
            excluded = all;
        }
        return kept;
    }

    /** Evaluates the lazy values of a state, as a search does. Otherwise they would nest deeper with each step. */
    public static void settle(TLCState state) {
        state.getVals().forEach((name, value) -> {
            try {
                if (!(TOO_LARGE.contains(name) || value instanceof IntervalValue || value instanceof SubsetValue)) {
                    value.fingerPrint(0);
                }
            } catch (RuntimeException | OutOfMemoryError e) {
                TOO_LARGE.add(name);
            }
        });
    }

    /** Called with the steps among which it draws, or null. If all are excluded, the behaviour ends, but not in a deadlock. */
    public static StateVec chosen(StateVec next) {
        StateVec any = next == null ? excluded : next;
        steps += next == null ? 0 : 1;
        excluded = null;
        return any;
    }

    /** The number of steps in all behaviours. */
    public static long steps() {
        return steps;
    }

    private static boolean keepsInvariants(ITool tool, TLCState state) {
        return Arrays.stream(tool.getInvariants()).allMatch(invariant -> tool.isValid(invariant, state));
    }

    private static StateVec without(StateVec states, Predicate<TLCState> isDropped) {
        StateVec kept = new StateVec(states.size());
        IntStream.range(0, states.size())
                .mapToObj(states::elementAt)
                .filter(state -> !state.allAssigned() || !isDropped.test(state))
                .forEach(kept::addElement);
        return kept;
    }

    /** Switches off its check of liveness, which gives each state the truth values of the one before, and so raises false alarms. */
    public static boolean skipsLiveness(ITool tool) {
        return true;
    }

    /** Replaces the fingerprint by which it drops stuttering steps from a counterexample. A VIEW would drop others. */
    public static long fingerprint(TLCState state) {
        try {
            return new GraphState(state).fingerprint();
        } catch (RuntimeException infiniteOrIncomplete) {
            return FP64.New(state.toString());
        }
    }

    /** Replaces its printing of a state, which needs a fingerprint. */
    public static void print(TLCStateInfo step, TLCState before, int number) {
        step.fp = fingerprint(step.state);
        StatePrinter.printState(step, before, number);
    }
}
