package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.TraceOperators;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Channel;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.Network;
import dev.quorate.harness.binding.NetworkValues;
import dev.quorate.harness.log.LogLine;
import dev.quorate.harness.validation.Validation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A log in our own format, together with its trace spec. For each line, TLC computes the successors that the trace spec
 * allows. Its action constraint selects those that agree with the line.
 */
final class TracedLog implements AutoCloseable {
    private static final GraphState.Variable NODES = new GraphState.Variable("nodes");
    private static final GraphState.Variable NETWORK = new GraphState.Variable("network");
    private static final GraphState.Variable SENT = new GraphState.Variable("sent");

    private final LogSurvey survey;
    private final LoggedSteps log;
    private final SpecEvaluator evaluator;
    private final List<GraphState> initial;

    /** Validates a log, in a copy of TLC. */
    static final class Check implements Function<Validation.Job, Validation> {
        @Override
        public Validation apply(Validation.Job job) {
            try {
                return LogSearch.search(job);
            } finally {
                TraceOperators.show(null);
            }
        }
    }

    TracedLog(Validation.Job job) {
        List<Path> files = job.files();
        survey = LogSurvey.of(files, job.progress().listener());
        log = new LoggedSteps(files, survey);
        TraceOperators.show(log);
        SpecEvaluator spec =
                TraceSpec.open(Binding.of(survey.header().spec()).orElseThrow(), job.constants(), job.library());
        evaluator = spec;
        initial = spec.initialStates().stream()
                .map(state -> evaluator.settled(state, state))
                .toList();
    }

    List<GraphState> start() {
        return initial;
    }

    Line line(int number) {
        return new Line(number);
    }

    long lines() {
        return survey.lines();
    }

    int nodes() {
        return survey.header().nodes().size();
    }

    @Override
    public void close() {
        log.close();
    }

    /** A line of the log. Its methods take a state of the spec before this line. */
    final class Line {
        private final int number;
        private final LogLine line;

        private Optional<Failure> error = Optional.empty();

        Line(int number) {
            this.number = number;
            line = log.line(number);
        }

        LogLine.Place place() {
            return line.place();
        }

        /** The name under which the line is counted; empty for Init. */
        Optional<String> action() {
            return line instanceof LogLine.Event event ? Optional.of(event.type()) : Optional.empty();
        }

        /** The successors that agree with the line. */
        List<GraphState> fits(GraphState before) {
            // Changes that cannot be applied are bad input. TLC would turn that into a fault of the spec.
            log.nodes(number, NODES.of(before));
            List<GraphState> fits = new ArrayList<>();
            try {
                for (GraphState after : evaluator.successors(before)) {
                    if (evaluator.allows(before, after)) {
                        fits.add(evaluator.settled(before, after));
                    }
                }
            } catch (RuntimeException e) {
                Failure failure = Failure.error("TLC cannot evaluate the spec for this line of the log");
                describe(before, failure);
                error = Optional.of(
                        failure.quote(String.valueOf(e.getMessage())).trace(place().toString()));
            }
            return fits;
        }

        /** Why {@link #fits} has failed in some state. */
        Optional<Failure> error() {
            return error;
        }

        /** For each outcome that the spec allows for this event, its differences from the line. */
        List<List<String>> differences(GraphState before) {
            return evaluator.successors(before).stream()
                    .map(after -> between(before, after))
                    .toList();
        }

        private List<String> between(GraphState before, GraphState after) {
            List<String> differences = new ArrayList<>();
            // If an Init line leaves out a node, the spec's initial state applies, as in the trace spec.
            Object rest = NODES.of(line instanceof LogLine.Init ? after : before);
            ((Value.Rec) TlcValues.toValue(log.nodes(number, rest)))
                    .fields()
                    .forEach((node, logged) -> differences.addAll(Differences.between(
                            "nodes[" + node + "]", state(after, node), logged, "the spec", "the log")));
            differences.addAll(Differences.between(
                    "sent",
                    TlcValues.toValue(SENT.of(after)),
                    TlcValues.toValue(log.sent(number)),
                    "the spec",
                    "the log"));
            return differences;
        }

        /** Why there is no outcome, if the reason is the network, and not a condition of the action. */
        Optional<String> obstacle(GraphState before) {
            Optional<Value> received = line instanceof LogLine.Event event ? event.message() : Optional.empty();
            return received.flatMap(message -> undelivered(message, before));
        }

        /** Adds the event and the state to a report. */
        void describe(GraphState before, Failure failure) {
            if (line instanceof LogLine.Event event) {
                String node = event.node().name();
                failure.event(event.event())
                        .state(Failure.state(node, state(before, node), state(initial.get(0), node)));
            } else {
                failure.event("Init");
            }
        }
    }

    /** Why the network cannot deliver a message, if that is the problem. */
    private static Optional<String> undelivered(Value message, GraphState before) {
        Network<Value, Value> network =
                NetworkValues.parse(TlcValues.toValue(NETWORK.of(before))).orElseThrow();
        if (network.arriving().contains(message)) {
            return Optional.empty();
        } else if (network instanceof FifoNetwork<Value, Value> channels) {
            return Optional.of(channels.open().entrySet().stream()
                    .filter(channel -> channel.getKey().equals(channelOf(message)))
                    .findFirst()
                    .map(channel -> "the message is not the next one on its channel, which contains "
                            + Value.sequence(channel.getValue()))
                    .orElse("no node has sent this message, or its channel was closed since"));
        }
        return Optional.of("no node has sent this message (or a restart of the cluster has lost it)");
    }

    /** The channel of a message, if the message names its sender and receiver. */
    private static Channel<Value> channelOf(Value message) {
        Map<Value, Value> fields = message.asMappings();
        Value nobody = Value.of("");
        return new Channel<>(
                fields.getOrDefault(Value.of("from"), nobody), fields.getOrDefault(Value.of("to"), nobody));
    }

    private static Value state(GraphState state, String node) {
        return ((Value.Rec) TlcValues.toValue(NODES.of(state))).fields().get(node);
    }
}
