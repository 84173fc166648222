package tlc2.corrections;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.tlc.TlcMessages;
import tlc2.additions.NewKeywords;
import tlc2.additions.Overrides;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.impl.Tool;
import util.Assert;
import util.ToolIO;

/** What TLC's simulation leaves out, or gets wrong. */
public final class Simulations {
    private Simulations() {}

    /** Replaces its search for initial states. It ignores what a property says about them. */
    public static StateVec initialStates(ITool tool) {
        if (NewKeywords.hasPostcondition()) {
            Assert.fail(Overrides.UNSUPPORTED
                    + "a POSTCONDITION after a simulation. Choose an official TLC with --tla2tools.");
        }
        MP.printMessage(EC.TLC_COMPUTING_INIT);
        if (!tool.livenessIsTrue()) {
            ToolIO.out.println(
                    TlcMessages.WARNING + "a simulation tests only []P and [][A]_v, not liveness. It leaves out "
                            + TlcMessages.whole(String.join(", ", ((Tool) tool).getImpliedTemporalNames())));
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
        return states;
    }

    /** Replaces its check of liveness, which gives each state the truth values of the one before, and so raises false alarms. */
    public static void skipLiveness() {}

    /** Replaces the fingerprint by which it drops stuttering steps from a counterexample. A VIEW would drop others. */
    public static long fingerprint(TLCState state) {
        return new GraphState(state).fingerprint();
    }

    /** Replaces its search for the action of a step. That fails if the action is random. */
    public static TLCStateInfo step(ITool tool, TLCState to, TLCState from) {
        TLCStateInfo found = tool.getState(to, from);
        return new TLCStateInfo(to, found == null ? "?" : found.info.toString());
    }
}
