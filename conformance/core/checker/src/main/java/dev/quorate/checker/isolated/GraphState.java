package dev.quorate.checker.isolated;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tla2sany.semantic.OpDeclNode;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.value.IValue;
import util.UniqueString;

/**
 * A state in TLC's state graph. The values of its variables are TLC's own objects; use {@link TlcValues} to read them.
 *
 * @param state TLC's state, a {@code TLCState}
 */
public record GraphState(Object state) {
    /** {@code TLCState.lookup}. Its parameter is a String in some versions of TLC, and a UniqueString in others. */
    private static final MethodHandle LOOKUP = findLookup();

    /**
     * The states in a list of TLC.
     *
     * @param found a {@code StateVec}
     * @param action what leads to these states
     * @throws BadInputException if a variable has no value
     */
    public static List<GraphState> all(Object found, Object action) {
        StateVec states = (StateVec) found;
        List<GraphState> all = new ArrayList<>(states.size());
        for (int i = 0; i < states.size(); i++) {
            TLCState state = states.elementAt(i);
            if (!state.allAssigned()) {
                throw new BadInputException("%s leaves these variables without a value: %s"
                        .formatted(
                                action,
                                state.getUnassigned().stream()
                                        .map(variable -> variable.getName().toString())
                                        .collect(Collectors.joining(", "))));
            }
            all.add(new GraphState(state));
        }
        return all;
    }

    /** The names of the spec's variables. */
    public List<String> variables() {
        return Arrays.stream(((TLCState) state).getVars())
                .map(variable -> variable.getName().toString())
                .toList();
    }

    /** The values of all variables. */
    public Map<String, Value> values() {
        Map<String, Value> values = new TreeMap<>();
        variables().forEach(name -> values.put(name, TlcValues.toValue(new Variable(name).of(this))));
        return values;
    }

    /** The fingerprint of all variables. It ignores the model's VIEW and SYMMETRY. */
    public long fingerprint() {
        long fingerprint = 0;
        for (OpDeclNode variable : ((TLCState) state).getVars()) {
            fingerprint = Fingerprint.pair(fingerprint, TlcValues.fingerprint(lookup(variable.getName())));
        }
        return fingerprint;
    }

    Object lookup(UniqueString name) {
        try {
            return (IValue) LOOKUP.invokeExact((TLCState) state, name);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("TLC cannot look up \"" + name + "\"", e);
        }
    }

    /** A variable of the spec. It looks up TLC's internal name only once for each spec. */
    public static final class Variable {
        private final String name;
        private UniqueString unique;

        /** The table of names that was used. TLC creates a new one for each spec. */
        private Object names;

        public Variable(String name) {
            this.name = name;
        }

        /**
         * TLC's value of this variable in a state.
         *
         * @throws IllegalArgumentException if the spec has no such variable
         */
        public Object of(GraphState state) {
            if (unique == null || names != UniqueString.internTbl) {
                names = UniqueString.internTbl;
                unique = UniqueString.uniqueStringOf(name);
            }
            Object value = state.lookup(unique);
            if (value == null) {
                throw new IllegalArgumentException("the spec has no variable \"" + name + "\"");
            }
            return value;
        }
    }

    private static MethodHandle findLookup() {
        MethodHandles.Lookup lookup = MethodHandles.publicLookup();
        try {
            return lookup.findVirtual(
                    TLCState.class, "lookup", MethodType.methodType(IValue.class, UniqueString.class));
        } catch (ReflectiveOperationException e) {
            return byString(lookup);
        }
    }

    private static MethodHandle byString(MethodHandles.Lookup lookup) {
        try {
            MethodHandle byString =
                    lookup.findVirtual(TLCState.class, "lookup", MethodType.methodType(IValue.class, String.class));
            MethodHandle name = lookup.findVirtual(UniqueString.class, "toString", MethodType.methodType(String.class));
            return MethodHandles.filterArguments(byString, 1, name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot read its states", e);
        }
    }
}
