package dev.quorate.checker.isolated;

import java.util.OptionalInt;
import tlc2.overrides.TLAPlusOperator;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * Java implementations of the operators in the module {@code TraceLog}, which defines their meaning. TLC evaluates an
 * operator without parameters only once if the method is final.
 */
public final class TraceOperators {
    private static final String MODULE = "TraceLog";

    private static TraceSource source;

    private TraceOperators() {}

    /** Sets the log that TLC can read, or null for none. Must be called before TLC reads the spec. */
    public static void show(TraceSource log) {
        source = log;
    }

    /** Whether a log was set. */
    public static boolean hasLog() {
        return source != null;
    }

    /** The set of nodes in the cluster. */
    @TLAPlusOperator(identifier = "LogCluster", module = MODULE, warn = false)
    public static final Value cluster() {
        return (Value) source.cluster();
    }

    /** The sequence of nodes in the cluster. */
    @TLAPlusOperator(identifier = "LogOrder", module = MODULE, warn = false)
    public static final Value order() {
        return (Value) source.order();
    }

    /** The set of nodes with which the cluster begins. */
    @TLAPlusOperator(identifier = "LogFounders", module = MODULE, warn = false)
    public static final Value founders() {
        return (Value) source.founders();
    }

    /** A constant from the log's header. */
    @TLAPlusOperator(identifier = "LogConstant", module = MODULE, warn = false)
    public static Value constant(Value name, Value otherwise) {
        OptionalInt constant = source.constant(((StringValue) name).val.toString());
        return constant.isPresent() ? IntValue.gen(constant.getAsInt()) : otherwise;
    }

    /** The commands that remain in a snapshot. */
    @TLAPlusOperator(identifier = "LogCondensed", module = MODULE, warn = false)
    public static Value condensed(Value commands) {
        return (Value) source.condensed(TlcMaker.whole(commands, null));
    }

    /** The number of lines. */
    @TLAPlusOperator(identifier = "LogLength", module = MODULE, warn = false)
    public static final Value length() {
        return IntValue.gen(source.length());
    }

    /** The event of a line. */
    @TLAPlusOperator(identifier = "LogEvent", module = MODULE, warn = false)
    public static Value event(Value line) {
        return (Value) source.event(((IntValue) line).val);
    }

    /** The messages that a line's event sends. */
    @TLAPlusOperator(identifier = "LogSent", module = MODULE, warn = false)
    public static Value sent(Value line) {
        return (Value) source.sent(((IntValue) line).val);
    }

    /** The states of the nodes after a line's event. */
    @TLAPlusOperator(identifier = "LogNodes", module = MODULE, warn = false)
    public static Value nodes(Value line, Value before) {
        return (Value) source.nodes(((IntValue) line).val, before);
    }

    /** The messages that a later line receives. */
    @TLAPlusOperator(identifier = "InFlight", module = MODULE, warn = false)
    public static Value inFlight(Value line, Value network, Value sent) {
        return (Value) source.inFlight(((IntValue) line).val, network, sent);
    }

    /** The messages that a later line receives, if the network has channels. */
    @TLAPlusOperator(identifier = "InFlightInOrder", module = MODULE, warn = false)
    public static Value inFlightInOrder(Value line, Value network) {
        return (Value) source.inFlightInOrder(((IntValue) line).val, network);
    }

    /** The greatest element of a set of numbers. */
    @TLAPlusOperator(identifier = "LogLast", module = MODULE, warn = false)
    public static Value last(Value numbers) {
        Object[] sorted = TlcValues.elements(numbers.toSetEnum());
        return (Value) sorted[sorted.length - 1];
    }

    /** Whether two values are equal. */
    @TLAPlusOperator(identifier = "Same", module = MODULE, warn = false)
    public static Value same(Value one, Value other) {
        return TlcMaker.same(one, other) ? BoolValue.ValTrue : BoolValue.ValFalse;
    }
}
