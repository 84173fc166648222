package dev.quorate.harness.validation;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Heap;
import dev.quorate.checker.compiler.values.Kind;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Numbers;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Sets;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.log.LogLine;
import dev.quorate.harness.log.StateChange;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * The operators of the module {@code TraceLog}, which defines their meaning.
 *
 * <p>It does not store the states of the nodes. A line contains only what has changed; the spec passes in the previous
 * state for the rest.
 */
public final class TraceOperators {
    private static final String MODULE = "TraceLog!";
    private static final Value INIT = Value.record(Map.of("type", Value.of("Init")));

    private final LoggedSteps log;
    private final LogSurvey survey;
    private final Map<String, Host> hosts = new HashMap<>();

    /** The fingerprints of messages in the heap. */
    private final Map<Integer, Long> fingerprints = new HashMap<>();

    private Optional<SnapshotReplay> replay = Optional.empty();

    /** The event that was last converted, and its line. */
    private int event;

    private int lineOfEvent;

    TraceOperators(LoggedSteps log) {
        this.log = log;
        survey = log.survey();
        add("LogCluster", (values, _) -> Sets.of(values, names(values, survey.nodes())));
        add("LogOrder", (values, _) -> Sequences.of(values, names(values, survey.nodes())));
        add(
                "LogFounders",
                (values, _) -> Sets.of(values, names(values, survey.header().nodes())));
        add("LogConstant", (values, x) -> constant(values, x[0], x[1]));
        add("LogCondensed", (values, x) -> condensed(values, x[0]));
        add("LogLength", (values, _) -> Numbers.of(values, survey.lines()));
        add("LogEvent", (values, x) -> event(values, number(values, x[0])));
        add("LogSent", (values, x) -> Trees.valueOf(values, sent(number(values, x[0]))));
        add("LogNodes", (values, x) -> nodes(values, number(values, x[0]), x[1]));
        add("InFlight", (values, x) -> inFlight(values, number(values, x[0]), x[1], x[2]));
        add("InFlightInOrder", (values, x) -> inFlightInOrder(values, number(values, x[0]), x[1]));
        add("LogLast", (values, x) -> last(values, x[0]));
        add("Same", (values, x) -> Values.bool(Listing.settled(values, x[0]) == Listing.settled(values, x[1])));
    }

    /**
     * The operators for a log, for another evaluator than the compiler.
     *
     * @throws BadInputException if the log is invalid
     */
    public static TraceOperators of(List<Path> files) {
        return new TraceOperators(new LoggedSteps(files, LogSurvey.of(files, _ -> {})));
    }

    /** Evaluates an operator in a heap of its own. */
    public synchronized Value apply(String operator, List<Value> arguments) {
        forgetValues();
        Values values = new Heap(Map.of()).newValues();
        int[] converted =
                arguments.stream().mapToInt(each -> Trees.valueOf(values, each)).toArray();
        return new Trees(values).tree(hosts.get(MODULE + operator).call(values, converted));
    }

    /** The operators, as extensions of one spec. */
    Map<String, Host> hosts() {
        return hosts;
    }

    /** Must be called before the values of the heap move. */
    void forgetValues() {
        fingerprints.clear();
        lineOfEvent = 0;
    }

    /** The set of messages that a line sends. */
    Value sent(int line) {
        return log.line(line) instanceof LogLine.Event happening ? happening.sent() : Value.set(List.of());
    }

    /**
     * The states of all nodes after a line.
     *
     * @throws BadInputException if the changes do not fit the states, as when they keep more of a sequence than there is
     */
    int nodes(Values values, int number, int before) {
        LogLine line = log.line(number);
        Map<String, StateChange> changes = new HashMap<>();
        switch (line) {
            case LogLine.Event happening -> changes.put(happening.node().name(), happening.change());
            case LogLine.Init init ->
                init.states().forEach((node, state) -> changes.put(node.name(), new StateChange.To(state)));
        }
        int states = before;
        try {
            for (Map.Entry<String, StateChange> change : changes.entrySet()) {
                states = changedAt(values, states, change, line, "changes");
            }
        } catch (Failure e) {
            throw new BadInputException(
                    line.place() + ": the changes do not fit the spec's state: " + e.getMessage(), e);
        }
        return states;
    }

    private void add(String name, Host.Pure operator) {
        hosts.put(MODULE + name, operator);
    }

    private int number(Values values, int line) {
        int number = Numbers.intOf(values, line);
        if (number < 1 || number > survey.lines()) {
            throw Failure.error("the log has no line " + number);
        }
        return number;
    }

    private static int[] names(Values values, Collection<NodeId> nodes) {
        return nodes.stream()
                .sorted()
                .mapToInt(node -> values.string(node.name()))
                .toArray();
    }

    private int constant(Values values, int name, int otherwise) {
        Integer constant = survey.header().constants().get(text(values, name));
        return constant == null ? otherwise : Numbers.of(values, constant);
    }

    private static String text(Values values, int string) {
        if (values.kind(string) != Kind.STRING) {
            throw values.expected("a string", string);
        }
        return values.text(string);
    }

    private int condensed(Values values, int commands) {
        Integer machine = survey.header().constants().get("Snapshots");
        if (machine == null) {
            return commands;
        }
        List<Command> all = Arrays.stream(Sequences.items(values, commands))
                .mapToObj(command -> new Command(text(values, command)))
                .toList();
        if (replay.isEmpty()) {
            replay = Optional.of(ServiceLoader.load(SnapshotReplay.class, SnapshotReplay.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(() -> new BadInputException(log.firstFile()
                            + ": this is the log of a server; conformance/server must be on the class path")));
        }
        return Sequences.of(
                values, values.string(replay.get().reference(machine, all).name()));
    }

    private int event(Values values, int line) {
        if (line != lineOfEvent) {
            event = Trees.valueOf(values, log.line(line) instanceof LogLine.Event happening ? happening.event() : INIT);
            lineOfEvent = line;
        }
        return event;
    }

    /** Of the messages in the network, only the one that this line receives can have been needed for the last time. */
    private int inFlight(Values values, int line, int network, int sent) {
        int kept = network;
        if (log.line(line) instanceof LogLine.Event happening
                && happening.message().isPresent()
                && log.lastReceipt(line, Fingerprint.of(happening.message().get())) == line) {
            kept = Sets.without(values, kept, Functions.apply(values, event(values, line), values.string("message")));
        }
        for (int message : Listing.elements(values, Listing.settled(values, sent))) {
            if (isReceivedLater(values, line, message)) {
                kept = Sets.with(values, kept, message);
            }
        }
        return kept;
    }

    private int inFlightInOrder(Values values, int line, int network) {
        int kept = network;
        for (int channel : Listing.elements(values, Functions.domain(values, network))) {
            int[] messages = Sequences.items(values, Functions.apply(values, network, channel));
            int length = 0;
            while (length < messages.length && isReceivedLater(values, line, messages[length])) {
                length++;
            }
            if (length + 1 < messages.length) {
                int shortened = Sequences.of(values, Arrays.copyOf(messages, length + 1));
                kept = Functions.except(values, kept, channel, shortened);
            }
        }
        return kept;
    }

    private boolean isReceivedLater(Values values, int line, int message) {
        long fingerprint = fingerprints.computeIfAbsent(message, _ -> Fingerprint.of(new Trees(values).tree(message)));
        return log.lastReceipt(line, fingerprint) > line;
    }

    private static int last(Values values, int numbers) {
        int sorted = Listing.enumerable(values, numbers);
        int size = Listing.length(values, sorted);
        if (size == 0) {
            throw Failure.error("the empty set has no greatest element");
        }
        return Listing.element(values, sorted, size - 1);
    }

    /** A record with one changed field. */
    private static int changedAt(
            Values values, int record, Map.Entry<String, StateChange> field, LogLine line, String where) {
        int name = values.string(field.getKey());
        int old = Functions.apply(values, record, name);
        return Functions.except(values, record, name, changed(values, old, field.getValue(), line, where));
    }

    private static int changed(Values values, int old, StateChange change, LogLine line, String where) {
        return switch (change) {
            case StateChange.To(Value value) -> Trees.valueOf(values, value);
            case StateChange.Within(Map<String, StateChange> fields) -> {
                int record = old;
                for (Map.Entry<String, StateChange> field : fields.entrySet()) {
                    record = changedAt(values, record, field, line, where + "." + field.getKey());
                }
                yield record;
            }
            case StateChange.Extended(int keep, List<Value> append) -> {
                int[] items = Sequences.items(values, old);
                if (items.length < keep) {
                    throw new BadInputException(line.place() + ": " + where + ".#keep: expected at most " + items.length
                            + " elements, which the sequence had before, found " + keep);
                }
                int[] extended = Arrays.copyOf(items, keep + append.size());
                for (int i = 0; i < append.size(); i++) {
                    extended[keep + i] = Trees.valueOf(values, append.get(i));
                }
                yield Sequences.of(values, extended);
            }
        };
    }
}
