package dev.quorate.harness.validation;

import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Channel;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.Network;
import dev.quorate.harness.binding.NetworkValues;
import dev.quorate.harness.evaluation.Evaluator;
import dev.quorate.harness.evaluation.SpecError;
import dev.quorate.harness.evaluation.State;
import dev.quorate.harness.log.LogLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A log in our own format, together with its trace spec. For each line, it computes the successors that the trace spec
 * allows. The action constraint selects those that agree with the line.
 */
final class TracedLog implements AutoCloseable {
    private final LogSurvey survey;
    private final LoggedSteps log;
    private final TraceOperators operators;
    private final TraceSpec spec;
    private final Evaluator evaluator;

    TracedLog(Validation.Job job) {
        List<Path> files = job.files();
        survey = LogSurvey.of(files, job.progress().listener());
        log = new LoggedSteps(files, survey);
        operators = new TraceOperators(log);
        spec = TraceSpec.open(Binding.of(survey.header().spec()).orElseThrow(), operators.hosts(), job);
        evaluator = spec.evaluator();
        evaluator.values().heap().addCache(operators::forgetValues);
        // Reports compare with the initial state, however much later.
        evaluator.values().heap().pin();
    }

    Evaluator evaluator() {
        return evaluator;
    }

    List<State> start() {
        return spec.initial();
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
        List<State> fits(State before) {
            List<State> fits = new ArrayList<>();
            try {
                for (State after : spec.next().successors(before)) {
                    if (spec.logged().holds(before, after)) {
                        fits.add(after);
                    }
                }
            } catch (SpecError e) {
                Failure failure = Failure.error("cannot evaluate the spec for this line of the log");
                describe(before, failure);
                error = Optional.of(e.describe(failure).trace(place().toString()));
            }
            return fits;
        }

        /** Why {@link #fits} has failed in some state. */
        Optional<Failure> error() {
            return error;
        }

        /** For each outcome that the spec allows for this event, its differences from the line. */
        List<List<String>> differences(State before) {
            // Changes that cannot be applied are bad input, also if the spec has no outcome.
            Value changed = nodes(before);
            return spec.next().successors(before).stream()
                    // If an Init line leaves out a node, the spec's initial state applies, as in the trace spec.
                    .map(after -> between(after, line instanceof LogLine.Init ? nodes(after) : changed))
                    .toList();
        }

        /** The states of the nodes, with the changes of the line. */
        private Value nodes(State state) {
            int nodes = operators.nodes(evaluator.values(), number, evaluator.variable(state, "nodes"));
            return new Trees(evaluator.values()).tree(nodes);
        }

        private List<String> between(State after, Value nodes) {
            List<String> differences = new ArrayList<>();
            ((Value.Rec) nodes)
                    .fields()
                    .forEach((node, logged) -> differences.addAll(Differences.between(
                            "nodes[" + node + "]", state(after, node), logged, "the spec", "the log")));
            differences.addAll(Differences.between(
                    "sent", evaluator.value(after, "sent"), operators.sent(number), "the spec", "the log"));
            return differences;
        }

        /** Why there is no outcome, if the reason is the network, and not a condition of the action. */
        Optional<String> obstacle(State before) {
            Optional<Value> received = line instanceof LogLine.Event event ? event.message() : Optional.empty();
            return received.flatMap(message -> undelivered(message, before));
        }

        /** Adds the event and the state to a report. */
        void describe(State before, Failure failure) {
            if (line instanceof LogLine.Event event) {
                String node = event.node().name();
                failure.event(event.event())
                        .state(Failure.state(node, state(before, node), state(start().get(0), node)));
            } else {
                failure.event("Init");
            }
        }
    }

    /** Why the network cannot deliver a message, if that is the problem. */
    private Optional<String> undelivered(Value message, State before) {
        Network<Value, Value> network =
                NetworkValues.parse(evaluator.value(before, "network")).orElseThrow();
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

    private Value state(State state, String node) {
        return ((Value.Rec) evaluator.value(state, "nodes")).fields().get(node);
    }
}
