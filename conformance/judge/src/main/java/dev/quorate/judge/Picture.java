package dev.quorate.judge;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.page.TracePage;
import dev.quorate.judge.JudgedRun.Taken;
import dev.quorate.judge.Referee.Noted;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.rules.Config;
import dev.quorate.judge.rules.Monitor;
import dev.quorate.judge.rules.Rule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** A run as a trace for the viewer. It shows what the nodes have reported, and not what the rules would allow. */
final class Picture {
    /** A cluster that does not recover repeats itself for thousands of steps. */
    private static final int MAX_STEPS_WITHOUT_FAULTS = 100;

    private static final long NO_TERM = Long.MIN_VALUE;
    private static final Codec<dev.quorate.raft.Node> STATES = Codec.of(dev.quorate.raft.Node.class);

    /** What a node has shown since it started, apart from its disk. */
    private static final class Node {
        final List<String> applied = new ArrayList<>();
        long lastApplied;
        String answered = "None";
        long led = NO_TERM;
        Optional<dev.quorate.raft.Node> own = Optional.empty();
    }

    /** A step of the trace, which belongs to the run's {@code event}-th event. */
    private record Step(int event, Map<String, Value> fields, List<Value> problems, Map<String, Value> state) {
        Trace.State toState() {
            Map<String, Value> all = new HashMap<>(fields);
            all.put("problems", Value.sequence(problems));
            return new Trace.State(Optional.of(Value.record(all)), state);
        }
    }

    private final JudgedRun run;
    private final Node[] nodes;
    private final List<Step> steps = new ArrayList<>();
    private final List<Letter> inTransit = new ArrayList<>();

    /** For each message that arrives, the index in the history at which it first does. */
    private final Map<Letter, Integer> arrivals = new HashMap<>();

    /** The referee's monitor has stopped at the first broken guard. This one goes on to follow the disks. */
    private final Monitor monitor;

    private Picture(JudgedRun run) {
        this.run = run;
        nodes = IntStream.rangeClosed(0, run.setup().nodes())
                .mapToObj(id -> new Node())
                .toArray(Node[]::new);
        monitor = Monitor.trusting(Config.of(run.setup().voters()));
        for (int i = 0; i < run.steps(); i++) {
            arrivals.putIfAbsent(run.history().get(i).at().letter(), i);
        }
        run.crash().ifPresent(crash -> arrivals.putIfAbsent(crash.event().letter(), run.steps()));
    }

    /** Writes the page {@code NAME.html}. */
    static Path save(JudgedRun run, Collection<Rule> ignored, Path folder, String name) {
        Path file = folder.resolve(name + ".html");
        AtomicFile.write(file, TracePage.withoutCode(name, of(run, ignored)));
        return file;
    }

    static Trace of(JudgedRun run, Collection<Rule> ignored) {
        Picture picture = new Picture(run);
        picture.followTheRun();
        run.referee().noted().stream()
                .filter(noted -> !ignored.contains(noted.rule()))
                .forEach(picture::mark);
        run.crash().ifPresent(crash -> {
            picture.add(run.events().size(), picture.fields(crash.event()));
            picture.mark(run.events().size(), "Crash", crash.toString(), "");
        });
        String description = "A run of %s nodes".formatted(run.setup().nodes());
        String spec = run.shownAsRaft(1).isPresent() ? "raft" : "judged-raft";
        return new Trace(
                new Trace.Header(spec, spec, description, Map.of(), OptionalInt.empty()),
                List.of("network", "nodes"),
                picture.steps.stream().map(Step::toState).toList(),
                OptionalInt.empty());
    }

    private void followTheRun() {
        run.history().stream().filter(taken -> taken.at().verb() == Verb.START).forEach(this::follow);
        add(0, Map.of());
        int healedAt = run.healedAt() < 0 ? Integer.MAX_VALUE : run.healedAt();
        int withoutFaults = 0;
        for (int i = 0; i < run.steps(); i++) {
            Taken taken = run.history().get(i);

            if (taken.event() > healedAt && withoutFaults == 0) {
                inTransit.clear();
                add(
                        healedAt,
                        labelled(
                                "Heal",
                                "The random faults end; the run goes on "
                                        + run.ending().condition()
                                        + (run.ending().isIdle() ? ", then with all nodes and no clients" : "")));
                withoutFaults++;
            }
            if (!isShown(taken)) {
                continue;
            }
            // The viewer draws a message as lost if it leaves the network without arriving.
            int now = i;
            inTransit.removeIf(letter -> arrivals.getOrDefault(letter, now) <= now);
            follow(taken);
            if (withoutFaults == 0 || withoutFaults++ <= MAX_STEPS_WITHOUT_FAULTS) {
                add(taken.event(), fields(taken.at()));
            }
        }
        int skipped = withoutFaults - 1 - MAX_STEPS_WITHOUT_FAULTS;
        if (skipped > 0) {
            // Messages that arrive in the skipped steps must not look lost.
            Value network = steps.getLast().state().get("network");
            add(run.events().size(), labelled("Skip", "After %s more steps".formatted(skipped)));
            steps.getLast().state().put("network", network);
        }
    }

    private boolean isShown(Taken taken) {
        return switch (taken.at().verb()) {
            case START -> false;
            case TICK ->
                !taken.seen().facts().isEmpty()
                        || !taken.state().equals(nodes[taken.at().node()].own);
            case DELIVER -> isShown(taken.at().letter());
            default -> true;
        };
    }

    private boolean isShown(Letter letter) {
        return run.shownAsRaft(letter.sender)
                .map(sender -> sender.message(letter.message).isPresent())
                .orElse(true);
    }

    private void follow(Taken taken) {
        int id = taken.at().node();
        if (taken.at().verb() == Verb.RESTART) {
            monitor.restarted(id);
            nodes[id] = new Node();
        }
        Node node = nodes[id];
        node.own = taken.state();
        int length = monitor.storedAt(id).log().size();
        for (Fact fact : taken.seen().facts()) {
            Referee.tell(monitor, id, fact, taken.at().verb() == Verb.START);
            if (fact instanceof Letter letter) {
                node.led = letter.summary instanceof Summary.FromLeader message ? message.term() : node.led;
                if (isShown(letter) && (letter.receiver != id || arrivals.containsKey(letter))) {
                    inTransit.add(letter);
                }
            } else if (fact instanceof Fact.Applied command) {
                node.applied.add(command.command());
                node.lastApplied = command.index();
            } else if (fact instanceof Fact.Restored state) {
                node.applied.clear();
                monitor.storedAt(id).log().stream()
                        .limit(state.index())
                        .map(Entry::command)
                        .filter(command -> !command.isEmpty())
                        .forEach(node.applied::add);
                node.lastApplied = state.index();
            } else if (fact instanceof Fact.Succeeded success) {
                node.answered = success.command() + " succeeded";
            } else if (fact instanceof Fact.Refused refusal) {
                node.answered = refusal.command() + " refused";
            } else if (fact instanceof Fact.Answered answer) {
                node.answered = "r%s at index %s".formatted(answer.read(), answer.index());
            }
        }
        if (taken.at().verb() == Verb.PROPOSE && monitor.storedAt(id).log().size() > length) {
            node.led = monitor.storedAt(id).term();
        }
    }

    // Problems.

    private void mark(Noted noted) {
        Rule rule = noted.rule();
        String title = rule.kind() == Rule.Kind.HARM ? "Harm" : "Breaks " + rule.title();
        mark(noted.events(), title, noted.what(), rule.sentence());
    }

    private void mark(int event, String title, String what, String rule) {
        Step step = steps.stream()
                .filter(each -> each.event() <= event)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        step.problems()
                .add(Value.record(Map.of("title", Value.of(title), "what", Value.of(what), "rule", Value.of(rule))));
    }

    // Values.

    private void add(int event, Map<String, Value> fields) {
        Map<Value, Value> all = new HashMap<>();
        for (int id = 1; id < nodes.length; id++) {
            all.put(name(id), nodes[id].own.map(STATES::encode).orElse(state(id)));
        }
        Map<String, Value> state = new HashMap<>();
        state.put("nodes", Value.function(all));
        state.put("network", Value.set(inTransit.stream().map(this::message).toList()));
        steps.add(new Step(event, fields, new ArrayList<>(), state));
    }

    private Value state(int id) {
        Node node = nodes[id];
        Monitor.Stored stored = monitor.storedAt(id);
        return Value.record(Map.of(
                "term", Value.of(stored.term()),
                "votedFor", stored.votedFor() == 0 ? Value.of("None") : name(stored.votedFor()),
                "log", texts(stored.log()),
                "leads", Value.of(node.led >= stored.term()),
                "applied", texts(node.applied),
                "lastApplied", Value.of(node.lastApplied),
                "answered", Value.of(node.answered)));
    }

    private Map<String, Value> fields(Event event) {
        String node = "n" + event.node();
        String argument = event.verb().argument.prefix + event.argument();
        String label = switch (event.verb()) {
            case TICK -> "A timer of " + node + " fires";
            case PROPOSE -> "A client sends " + node + " the command " + argument;
            case READ -> "A client sends " + node + " the read " + argument;
            case LEASE_READ -> "A client sends " + node + " the read " + argument + ", which may use a lease";
            case RESTART -> node + " crashes, and starts again";
            case SNAPSHOT -> node + " is asked to take a snapshot";
            case TRANSFER -> node + " is asked to make " + argument + " the leader";
            case ADD, REMOVE -> node + " is asked to " + event.verb().word() + " " + argument;
            case VIEW -> node + " can now reach " + Entry.names(NodeSet.list(event.argument()));
            default -> node + ": " + event.verb().word();
        };
        String word = event.verb().word();
        Map<String, Value> fields = labelled(Character.toUpperCase(word.charAt(0)) + word.substring(1), label);
        fields.put("node", name(event.node()));
        if (event.letter() != null) {
            fields.put("type", Value.of("Receive"));
            fields.put("message", message(event.letter()));
        }
        return fields;
    }

    private static Map<String, Value> labelled(String type, String label) {
        return new HashMap<>(Map.of("type", Value.of(type), "label", Value.of(label)));
    }

    private Value message(Letter letter) {
        String text = run.ownText(letter);
        String type = Letter.kindOf(text);
        return Value.record(Map.of(
                "type", Value.of(type),
                "from", name(letter.sender),
                "to", name(letter.receiver),
                "number", Value.of(letter.number),
                "summary", Value.of(text.substring(type.length()).strip())));
    }

    /** The states of our own Raft name nodes by model values, and the viewer must find the same names in the events. */
    private Value name(int node) {
        return run.shownAsRaft(1).isPresent() ? Value.model("n" + node) : Value.of("n" + node);
    }

    private static Value texts(List<?> all) {
        return Value.sequence(
                all.stream().map(each -> Value.of(each.toString())).toList());
    }
}
