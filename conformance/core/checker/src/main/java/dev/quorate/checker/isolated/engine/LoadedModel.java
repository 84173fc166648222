package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.tlc.TimeLimit;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.additions.NewKeywords;
import tlc2.output.EC;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.EngineMode;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.value.RandomEnumerableValues;
import tlc2.value.impl.SharedValues;
import tlc2.value.impl.TupleValue;

/** A model that TLC has read, and that the engine accepts. */
record LoadedModel(Tool tool, Symmetry symmetry, StateVec initial) {
    private static final Duration LONG_LISTING = Duration.ofSeconds(3);

    /**
     * Reads a model, and finds its initial states. Turns {@link EngineMode} on for this thread.
     *
     * @param isWide whether fingerprints have 128 bits
     * @throws EngineRefusal if TLC must check the model
     */
    static LoadedModel of(Supplier<Tool> read, boolean isWide, EngineOutput output) {
        // The same random initial states as TLC, which gets this seed.
        RandomEnumerableValues.setSeed(0);
        FP64.Init(0);
        Tool tool = read.get();
        SharedValues.shareContexts(tool);
        EngineMode.set(true);
        refuseWhatTlcMustCheck(tool);
        Symmetry symmetry = Symmetry.of(tool, isWide);
        // Wide fingerprints are for Spark, which cannot leave a model to TLC.
        StateVec initial = isWide ? tool.getInitStates() : initialStates(tool);
        if (initial.size() == 0) {
            throw new EngineRefusal("it has no initial state");
        }
        output.beginSearch(tool);
        return new LoadedModel(tool, symmetry, initial);
    }

    /** TLC checks each as it comes. If listing them takes long, a violation must not wait for the end. */
    private static StateVec initialStates(Tool tool) {
        StateVec states = new StateVec(0);
        long start = System.nanoTime();
        AtomicInteger checked = new AtomicInteger();
        tool.getInitStates(found -> {
            TimeLimit.check();
            states.addElement(found);
            while (System.nanoTime() - start > LONG_LISTING.toNanos() && checked.get() < states.size()) {
                TLCState state = states.elementAt(checked.getAndIncrement());
                if (!Stream.of(tool.getInvariants()).allMatch(invariant -> tool.isValid(invariant, state))) {
                    throw new EngineRefusal("one of its many initial states violates an invariant");
                }
            }
            return states;
        });
        return states;
    }

    /** A layout with empty tables. The parameters are those of its constructor. */
    Layout layout(Set<Relayout.Fact> facts, boolean isPlain) {
        TLCState first = initial.elementAt(0);
        return new Layout(first, seen(tool, first), facts, isPlain, symmetry);
    }

    private static void refuseWhatTlcMustCheck(Tool tool) {
        if (tool.getActions().length == 0) {
            // There is nothing to search, so the user needs no reason.
            throw new EngineRefusal("");
        } else if (NewKeywords.hasPostcondition()) {
            throw new EngineRefusal("it has a POSTCONDITION");
        }
        Definitions.refuseWhatIsNotPure(tool);
        if (!tool.livenessIsTrue() && mergesStates(tool)) {
            throw new EngineRefusal("it has a liveness property, and a VIEW or a SYMMETRY");
        } else if (tool.checkAssumptions() != EC.NO_ERROR) {
            throw new IllegalStateException("an assumption does not hold");
        }
    }

    /** Whether one state stands for others. A cycle among such states need not be a behaviour, nor the other way round. */
    private static boolean mergesStates(Tool tool) {
        return tool.hasSymmetry() || seen(tool, TLCState.Empty).size() < TLCState.Empty.getVars().length;
    }

    /** The variables that the model's VIEW shows; all variables if there is no VIEW. */
    private static Set<String> seen(Tool tool, TLCState state) {
        Set<String> seen = new HashSet<>();
        if (tool.getViewSpec() != null) {
            collect(tool, tool.getViewSpec(), seen);
            return seen;
        }
        for (OpDeclNode variable : state.getVars()) {
            seen.add(variable.getName().toString());
        }
        return seen;
    }

    private static void collect(Tool tool, SemanticNode view, Set<String> seen) {
        if (view instanceof OpApplNode application) {
            if (application.getOperator() instanceof OpDeclNode variable
                    && variable.getKind() == ASTConstants.VariableDeclKind) {
                seen.add(variable.getName().toString());
                return;
            } else if (application.getOperator().getName().toString().equals("$Tuple")) {
                for (ExprOrOpArgNode part : application.getArgs()) {
                    collect(tool, part, seen);
                }
                return;
            } else if (application.getArgs().length == 0
                    && tool.lookup(application.getOperator(), Context.Empty, false) instanceof OpDefNode definition
                    && definition.getBody() != null) {
                collect(tool, definition.getBody(), seen);
                return;
            } else if (tool.lookup(application.getOperator(), Context.Empty, false) instanceof TupleValue none
                    && none.size() == 0) {
                // TLC has evaluated a definition such as clientVars == <<>>.
                return;
            }
        }
        throw new EngineRefusal("its VIEW is more than a tuple of variables, at " + view);
    }
}
