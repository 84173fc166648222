package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.TraceSource;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.log.LogLine;
import dev.quorate.harness.log.LogSource;
import dev.quorate.harness.log.StateChange;
import dev.quorate.harness.validation.SnapshotReplay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ServiceLoader;

/**
 * Gives TLC access to a log. For a long log, only the current line is in memory. To go back to an earlier line, it
 * reads the log again.
 *
 * <p>It does not store the states of the nodes. A line contains only what has changed; TLC passes in the previous state
 * for the rest.
 */
final class LoggedSteps implements TraceSource {
    private static final Value INIT = Value.record(Map.of("type", Value.of("Init")));

    private final List<Path> files;
    private final LogSurvey survey;

    private Optional<SnapshotReplay> replay = Optional.empty();
    private LogSource source;
    private LogLine line;
    private int number;
    private int run;
    private Object event;
    private Object sent;

    /** The last result of {@link #nodes}, and its argument. */
    private Object before;

    private Object after;

    LoggedSteps(List<Path> files, LogSurvey survey) {
        this.files = files;
        this.survey = survey;
    }

    @Override
    public Object cluster() {
        return TlcMaker.of(Value.set(names(survey.nodes())));
    }

    @Override
    public Object order() {
        return TlcMaker.of(Value.sequence(names(survey.nodes())));
    }

    @Override
    public Object founders() {
        return TlcMaker.of(Value.set(names(survey.header().nodes())));
    }

    private static List<Value> names(Collection<NodeId> nodes) {
        return nodes.stream().sorted().map(node -> Value.of(node.name())).toList();
    }

    @Override
    public OptionalInt constant(String name) {
        Integer constant = survey.header().constants().get(name);
        return constant == null ? OptionalInt.empty() : OptionalInt.of(constant);
    }

    @Override
    public synchronized Object condensed(Object commands) {
        OptionalInt machine = constant("Snapshots");
        if (machine.isEmpty()) {
            return commands;
        }
        List<Command> all = Arrays.stream(TlcValues.values(commands))
                .map(command -> new Command(((Value.Str) TlcValues.toValue(command)).value()))
                .toList();
        if (replay.isEmpty()) {
            replay = Optional.of(ServiceLoader.load(SnapshotReplay.class, SnapshotReplay.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(() -> new BadInputException(files.get(0)
                            + ": this is the log of a server; conformance/server must be on the class path")));
        }
        return TlcMaker.of(Value.sequence(
                List.of(Value.of(replay.get().reference(machine.getAsInt(), all).name()))));
    }

    @Override
    public int length() {
        return survey.lines();
    }

    @Override
    public synchronized Object event(int wanted) {
        goTo(wanted);
        return event;
    }

    @Override
    public synchronized Object sent(int wanted) {
        goTo(wanted);
        return sent;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public synchronized Object nodes(int wanted, Object old) {
        goTo(wanted);
        if (before != old) {
            before = old;
            after = changed(TlcMaker.whole(old, null));
        }
        return after;
    }

    @Override
    public synchronized Object inFlight(int wanted, Object network, Object messages) {
        goTo(wanted);
        List<Object> last = new ArrayList<>();
        List<Object> needed = new ArrayList<>();
        Object received = TlcValues.field(event, "message");
        if (received != null && lastReceipt(received) == number) {
            last.add(received);
        }
        for (Object message : TlcValues.elements(TlcMaker.whole(messages, null))) {
            if (lastReceipt(message) > number) {
                needed.add(message);
            }
        }
        return last.isEmpty() && needed.isEmpty() ? network : TlcMaker.changed(network, last, needed);
    }

    @Override
    public synchronized Object inFlightInOrder(int wanted, Object network) {
        goTo(wanted);
        Object whole = TlcMaker.whole(network, null);
        Object[] channels = TlcValues.values(whole).clone();
        for (int i = 0; i < channels.length; i++) {
            Object[] messages = TlcValues.values(channels[i]);
            int length = 0;
            while (length < messages.length && lastReceipt(messages[length]) > number) {
                length++;
            }
            if (length + 1 < messages.length) {
                channels[i] = TlcMaker.extended(channels[i], length + 1, List.of());
            }
        }
        return TlcMaker.withResults(whole, channels);
    }

    /** A line of the log. */
    synchronized LogLine line(int wanted) {
        goTo(wanted);
        return line;
    }

    synchronized void close() {
        if (source != null) {
            source.close();
        }
    }

    private int lastReceipt(Object message) {
        return survey.receipts().last(run, TlcValues.fingerprint(message));
    }

    private void goTo(int wanted) {
        if (wanted == number) {
            return;
        }
        if (wanted < number) {
            number = 0;
            run = 0;
        }
        while (number < wanted) {
            line = survey.kept().isEmpty() ? read() : survey.kept().get(number);
            number++;
            run += line instanceof LogLine.Init ? 1 : 0;
        }
        event = TlcMaker.of(line instanceof LogLine.Event happening ? happening.event() : INIT);
        sent = TlcMaker.of(line instanceof LogLine.Event happening ? happening.sent() : Value.set(List.of()));
        before = null;
    }

    /** Reads the next line from the files. */
    private LogLine read() {
        if (source == null || number == 0) {
            close();
            source = LogSource.openAgain(files);
        }
        return source.next()
                .orElseThrow(() -> new BadInputException(files.get(0)
                        + ": the file was changed while it was read; expected " + survey.lines() + " lines"));
    }

    private Object changed(Object nodes) {
        Object states = nodes;
        if (line instanceof LogLine.Event happening) {
            String name = happening.node().name();
            Object state = changed(TlcValues.field(nodes, name), happening.change(), "changes");
            return TlcMaker.with(nodes, name, state);
        }
        for (Map.Entry<NodeId, Value> state : ((LogLine.Init) line).states().entrySet()) {
            states = TlcMaker.with(states, state.getKey().name(), TlcMaker.of(state.getValue()));
        }
        return states;
    }

    private Object changed(Object old, StateChange change, String where) {
        if (change instanceof StateChange.Within within) {
            Object record = old;
            for (Map.Entry<String, StateChange> field : within.fields().entrySet()) {
                String name = field.getKey();
                record = TlcMaker.with(
                        record, name, changed(TlcValues.field(old, name), field.getValue(), where + "." + name));
            }
            return record;
        } else if (change instanceof StateChange.Extended extended) {
            int length = TlcValues.values(old).length;
            if (length < extended.keep()) {
                throw new BadInputException(line.place() + ": " + where + ".#keep: expected at most " + length
                        + " elements, which the sequence had before, found " + extended.keep());
            }
            return TlcMaker.extended(old, extended.keep(), extended.append());
        }
        return TlcMaker.of(((StateChange.To) change).value());
    }
}
