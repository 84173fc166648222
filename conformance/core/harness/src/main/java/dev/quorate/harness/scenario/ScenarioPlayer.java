package dev.quorate.harness.scenario;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Jdk;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.binding.WorldCodec;
import dev.quorate.harness.scenario.PlayedCluster.Taken;
import dev.quorate.harness.scenario.ScenarioFile.Line;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Executes the lines of a scenario, one after the other.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 */
final class ScenarioPlayer<S, E, M> {
    /** Before a link, this word selects only the oldest of the messages. */
    static final String ONE = "one";

    private static final String ALL = "*";
    private static final String LINK = "->";
    private static final int MOST_MESSAGES = 10_000;
    private static final int MOST_LISTED = 8;
    private static final List<String> OF_THE_NETWORK = List.of(
            "deliver LINK [MESSAGE]",
            "drop LINK [MESSAGE]",
            "duplicate LINK [MESSAGE]",
            "stabilize [NODE...]",
            "partition NODE... | NODE...",
            "cut NODE NODE",
            "heal [NODE NODE]",
            "crash NODE",
            "give-up NODE",
            "local-read NODE",
            "poster",
            "story-begins",
            "expect NODE FIELD VALUE...");

    private final ScenarioFile file;
    private final Binding<S, E, M> binding;
    private final List<NodeId> nodes;
    private final PlayedCluster<S, E, M, ?> cluster;
    private final Storyline story;
    private final Map<String, Class<?>> events;
    private final Map<String, Class<?>> messages;
    private final List<PlayedLog.Entry<S, E, M>> log = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> violated = new ArrayList<>();
    private Transcript<S, M> transcript;
    private Line line;

    /** Whether the story may add to the output. It needs the whole trace for that, which is slow to create. */
    private boolean hasRemarks;

    private ScenarioPlayer(ScenarioFile file, World<S, E, M, ?> world, Line first) {
        this.file = file;
        binding = world.binding();
        nodes = world.nodes();
        cluster = new PlayedCluster<>(world);
        story = new Storyline(file.introduction(), cluster::size);
        line = first;
        transcript = new Transcript<>(binding);
        events = new LinkedHashMap<>(Binding.kinds(binding.eventType()));
        events.remove("Receive");
        messages = Binding.kinds(binding.messageType());
    }

    static <S, E, M> Playback play(ScenarioFile file, Binding<S, E, M> binding, Line nodes, Predicate<String> checked) {
        List<String> names = file.words(nodes).subList(1, file.words(nodes).size());
        Set<NodeId> distinct = names.stream().map(NodeId::new).collect(Collectors.toCollection(LinkedHashSet::new));
        if (names.isEmpty() || distinct.size() < names.size() || names.contains("None") || names.contains(ALL)) {
            throw file.wrong(nodes, "expected different names after \"nodes\", such as n1 n2 n3");
        }
        Map<String, Value> constants = new TreeMap<>(
                Map.of("Node", Value.set(names.stream().map(Value::model).toList())));
        Line last = nodes;
        for (Line next : file.constants()) {
            try {
                ScenarioConstants.read(file.words(next), binding, constants);
            } catch (BadInputException e) {
                throw file.wrong(next, e.getMessage());
            }
            last = next;
        }
        ScenarioPlayer<S, E, M> player;
        try {
            player = new ScenarioPlayer<>(file, binding.world(constants).checkingOnly(checked), last);
        } catch (BadInputException e) {
            throw file.wrong(last, e.getMessage());
        }
        return player.play(constants);
    }

    private Playback play(Map<String, Value> constants) {
        Map<NodeId, S> initial = cluster.now().byNode();
        List<List<String>> outputs = new ArrayList<>();
        for (Line next : file.lines()) {
            transcript = new Transcript<>(binding);
            file.narration(next).ifPresent(story::narrate);
            List<String> words = file.words(next);
            if (next.number() > line.number() && !words.isEmpty()) {
                line = next;
                try {
                    execute(words);
                } catch (BadInputException e) {
                    throw file.wrong(next, e.getMessage());
                }
                story.reach(next.number());
            }
            outputs.add(transcript.lines());
        }
        Trace.Header header =
                new Trace.Header(binding.spec(), "scenario", file.title(), constants, OptionalInt.empty());
        Supplier<Trace> trace = () -> story.trace(header, cluster.trace());
        if (hasRemarks) {
            List<Integer> numbers = file.lines().stream().map(Line::number).toList();
            story.remark(
                    trace.get(),
                    cluster.now().world().simulation().service() instanceof ClientService.Log,
                    (number, remark) -> outputs.get(numbers.indexOf(number)).add(Transcript.remark(remark)));
        }
        compare(outputs);
        return new Playback(
                file.with(outputs), problems, violated, trace, new PlayedLog<>(binding, constants, initial, log));
    }

    /** Compares what happened with what is recorded, unless nothing is. */
    private void compare(List<List<String>> outputs) {
        if (file.lines().stream().allMatch(each -> each.recorded().isEmpty())) {
            return;
        }
        for (int i = 0; i < outputs.size(); i++) {
            Line each = file.lines().get(i);
            for (int k = 0; k < Math.max(outputs.get(i).size(), each.recorded().size()); k++) {
                String recorded = k < each.recorded().size() ? each.recorded().get(k) : "nothing";
                String actual = k < outputs.get(i).size() ? outputs.get(i).get(k) : "nothing";
                if (!recorded.equals(actual)) {
                    problems.add("%s:%d: not as recorded%n  recorded  %s%n  actual    %s"
                            .formatted(file.name(), each.number() + k + 1, recorded, actual));
                    return;
                }
            }
        }
    }

    private void execute(List<String> words) {
        List<String> rest = words.subList(1, words.size());
        if (words.get(0).matches("\\p{Lu}\\p{L}*:") && !rest.isEmpty()) {
            story.name(line.number(), words.get(0).replace(":", ""));
            execute(rest);
            return;
        }
        switch (words.get(0)) {
            case "deliver" -> letters(rest).forEach(this::deliver);
            case "drop" -> lose(rest);
            case "duplicate" -> duplicate(rest);
            case "stabilize" -> stabilize(rest);
            case "partition" -> part(rest);
            case "cut", "heal" -> changeLinks(words.get(0), rest);
            case "crash" -> {
                checkArguments(rest, 1, "crash NODE");
                transcript.lost(cluster.fault(new Choice.Crash<>(node(rest.get(0)))));
            }
            case "give-up" -> {
                checkArguments(rest, 1, "give-up NODE");
                atClient("GiveUp", node(rest.get(0)));
            }
            case "local-read" -> readLocally(rest);
            case "poster", "story-begins" -> {
                checkArguments(rest, 0, "nothing after " + words.get(0));
                story.mark(words.get(0));
            }
            case ScenarioConstants.KEYWORD -> throw new BadInputException("constants come directly after the nodes");
            case "expect" -> expect(rest);
            default -> act(words);
        }
    }

    /** Adds a step of a node's client, in which the protocol takes no part. */
    private void atClient(String type, NodeId node) {
        story.add(line.number(), Value.record(Map.of("type", Value.of(type), "server", Value.model(node.name()))));
    }

    private void readLocally(List<String> words) {
        checkArguments(words, 1, "local-read NODE");
        NodeId node = node(words.get(0));
        if (!(cluster.now().world().simulation().service() instanceof ClientService.Log)
                || cluster.now().crashed().contains(node)) {
            throw new BadInputException("local-read needs a node that runs, and has a log");
        }
        atClient("LocalRead", node);
        hasRemarks = true;
    }

    private static void checkArguments(List<String> words, int wanted, String usage) {
        if (words.size() != wanted) {
            throw new BadInputException("expected " + usage);
        }
    }

    private NodeId node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new BadInputException("unknown node \"" + name + "\"; there are "
                        + nodes.stream().map(NodeId::name).collect(Collectors.joining(", "))));
    }

    // Events at nodes.

    private void act(List<String> words) {
        Class<?> type = event(words.get(0));
        List<Jdk.Component> arguments = Jdk.components(type);
        if (isRequest(type) && words.size() > 3) {
            words.subList(2, words.size()).forEach(command -> act(List.of(words.get(0), words.get(1), command)));
            return;
        }
        checkArguments(words, arguments.size() + 1, usage(type));
        int all = words.indexOf(ALL);
        if (all > 0 && arguments.get(all - 1).type() == NodeId.class) {
            List<String> each = new ArrayList<>(words);
            for (NodeId node : nodes) {
                if (all == 1 || !node.name().equals(words.get(1))) {
                    each.set(all, node.name());
                    act(each);
                }
            }
            return;
        }
        Object[] values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            Class<?> wanted = (Class<?>) arguments.get(i).type();
            values[i] = wanted == NodeId.class ? node(words.get(i + 1)) : Notation.read(words.get(i + 1), wanted);
        }
        NodeId node = (NodeId) values[0];
        if (cluster.now().crashed().contains(node)
                && !Set.of("Restart", "Replace").contains(type.getSimpleName())) {
            throw new BadInputException(node + " has crashed; \"restart " + node + "\" starts it again");
        }
        E event = binding.eventType().cast(Notation.create(Jdk.constructor(type), values));
        tell(cluster.step(new Choice.AtNode<>(node, event)));
    }

    /** The type of an event. A client's request is always called {@code propose}, too. */
    private Class<?> event(String word) {
        if (word.equals("propose")) {
            return events.values().stream()
                    .filter(ScenarioPlayer::isRequest)
                    .findFirst()
                    .orElseThrow(() -> new BadInputException(binding.spec() + " has no requests"));
        }
        return Names.find(word, events.keySet())
                .<Class<?>>map(events::get)
                .orElseThrow(() -> new BadInputException("unknown step \"" + word + "\"; there are\n  "
                        + Stream.concat(events.values().stream().map(ScenarioPlayer::usage), OF_THE_NETWORK.stream())
                                .collect(Collectors.joining("\n  "))));
    }

    private static boolean isRequest(Class<?> event) {
        return Binding.isRequest(Jdk.constructor(event));
    }

    private static String usage(Class<?> event) {
        return Stream.concat(
                        Stream.of(isRequest(event) ? "propose" : Names.written(event.getSimpleName())),
                        Jdk.components(event).stream().map(each -> each.name().toUpperCase(Locale.ROOT)))
                .collect(Collectors.joining(" "));
    }

    private void tell(Taken<S, E, M> step) {
        record(step);
        transcript.add(step);
    }

    /** Remembers a step for the spec. A property may be violated if this is recorded. */
    private void record(Taken<S, E, M> step) {
        String place = file.name() + ":" + line.number();
        log.add(new PlayedLog.Entry<>(place, step.reaction(), step.refused()));
        if (step.refused()) {
            Value event = new WorldCodec<>(binding).event(step.reaction().choice());
            story.add(line.number(), Value.record(Map.of("type", Value.of("Refuse"), "event", event)));
        }
        step.violated().ifPresent(property -> story.violate(line.number(), step.state(), property));
        hasRemarks |= step.violated().isPresent()
                || step.reaction().choice().event().getClass().getSimpleName().equals("ReadIndex");
        step.violated().ifPresent(violated::add);
        step.violated()
                .filter(property -> !line.recorded().contains(Transcript.violation(step.node(), property)))
                .ifPresent(property -> problems.add(place + ": " + step.node() + " violated " + property));
    }

    // Messages.

    /** The messages that the words select: those on some links, all of them or only some. */
    private List<AddressedMessage<NodeId, M>> letters(List<String> words) {
        if (words.size() > 1 && words.get(0).equals(ONE)) {
            return letters(words.subList(1, words.size())).subList(0, 1);
        }
        int links = (int) words.stream()
                .takeWhile(word -> word.contains(LINK) || word.equals(ALL))
                .count();
        if (links == 0) {
            throw new BadInputException("expected a link, such as n1->n2, n1->* or *");
        }
        List<String> description = words.subList(links, words.size());
        List<AddressedMessage<NodeId, M>> chosen = new ArrayList<>();
        for (String link : words.subList(0, links)) {
            List<AddressedMessage<NodeId, M>> onLink = cluster.inTransit().stream()
                    .filter(letter -> isOn(link, letter) && isLike(description, letter.message()))
                    .toList();
            if (onLink.isEmpty()) {
                throw new BadInputException("no "
                        + (description.isEmpty() ? "message" : String.join(" ", description))
                        + (link.equals(ALL) ? "" : " on the way " + link) + "; in the network: " + inTransit());
            }
            chosen.addAll(onLink);
        }
        return chosen;
    }

    private String inTransit() {
        Set<String> all = cluster.inTransit().stream()
                .map(Transcript::brief)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return all.isEmpty()
                ? "nothing"
                : all.stream().limit(MOST_LISTED).collect(Collectors.joining(", "))
                        + (all.size() > MOST_LISTED ? " and " + (all.size() - MOST_LISTED) + " more" : "");
    }

    private boolean isOn(String link, AddressedMessage<NodeId, M> letter) {
        String[] ends = link.equals(ALL) ? new String[] {ALL, ALL} : link.split(LINK, -1);
        if (ends.length != 2) {
            throw new BadInputException("expected a link such as n1->n2, found " + link);
        }
        return (ends[0].equals(ALL) || node(ends[0]).equals(letter.from()))
                && (ends[1].equals(ALL) || node(ends[1]).equals(letter.to()));
    }

    private boolean isLike(List<String> description, M message) {
        if (description.isEmpty()) {
            return true;
        }
        String type = Names.find(description.get(0), messages.keySet())
                .orElseThrow(() -> new BadInputException("unknown message \"" + description.get(0) + "\"; there are "
                        + String.join(", ", messages.keySet())));
        return type.equals(message.getClass().getSimpleName())
                && Condition.of(description.subList(1, description.size()), Notation.fields(message)).stream()
                        .allMatch(Condition::holds);
    }

    private void deliver(AddressedMessage<NodeId, M> letter) {
        if (binding.connections().isPresent()) {
            Optional<AddressedMessage<NodeId, M>> next = cluster.inTransit().stream()
                    .filter(other -> other.channel().equals(letter.channel()))
                    .findFirst();
            if (next.isEmpty()) {
                // The receiver has hung up since.
                return;
            } else if (!next.get().equals(letter)) {
                throw new BadInputException(
                        "messages arrive in order, and the next one is " + Transcript.brief(next.get()));
            }
        }
        tell(cluster.deliver(letter));
    }

    /** Delivers all messages, and those that the nodes then send, until none is left. */
    private void stabilize(List<String> words) {
        Set<NodeId> among = words.isEmpty()
                ? Set.copyOf(nodes)
                : words.stream().map(this::node).collect(Collectors.toSet());
        List<Taken<S, ?, M>> steps = new ArrayList<>();
        Optional<AddressedMessage<NodeId, M>> next = next(among);
        while (next.isPresent()) {
            if (steps.size() == MOST_MESSAGES) {
                throw new BadInputException("the nodes send messages for ever; deliver them one by one");
            }
            Taken<S, E, M> step = cluster.deliver(next.get());
            record(step);
            steps.add(step);
            next = next(among);
        }
        transcript.add(steps);
    }

    private Optional<AddressedMessage<NodeId, M>> next(Set<NodeId> among) {
        return cluster.inTransit().stream()
                .filter(letter -> among.contains(letter.from()) && among.contains(letter.to()))
                .findFirst();
    }

    private void lose(List<String> words) {
        checkUnreliable("drop");
        letters(words).forEach(letter -> transcript.lost(cluster.fault(new Choice.Drop<>(letter))));
    }

    private void duplicate(List<String> words) {
        checkUnreliable("duplicate");
        letters(words).forEach(letter -> {
            cluster.fault(new Choice.Duplicate<>(letter));
            tell(cluster.deliver(letter));
        });
    }

    private void checkUnreliable(String step) {
        if (binding.connections().isPresent()) {
            throw new BadInputException(binding.spec() + " uses connections, which never " + step
                    + " a message; \"partition\" breaks them");
        }
    }

    private void part(List<String> words) {
        List<Set<NodeId>> groups = Arrays.stream(String.join(" ", words).split("\\|"))
                .map(group -> Notation.words(group).stream().map(this::node).collect(Collectors.toSet()))
                .toList();
        int named = groups.stream().mapToInt(Set::size).sum();
        if (groups.stream().anyMatch(Set::isEmpty)
                || groups.stream().flatMap(Set::stream).distinct().count() < named) {
            throw new BadInputException(
                    "expected partition NODE... | NODE..., with each node in one group; \"cut NODE NODE\" cuts one link");
        }
        cut(cluster.now().between(groups));
    }

    private void changeLinks(String step, List<String> words) {
        Set<Set<NodeId>> links = new HashSet<>(cluster.now().cut());
        if (step.equals("cut")) {
            links.addAll(links(words, "cut NODE NODE"));
        } else if (words.isEmpty()) {
            links.clear();
        } else {
            links.removeAll(links(words, "heal, or heal NODE NODE"));
        }
        cut(links);
    }

    /** The link between two nodes, or all links of the first one if the second is a star. */
    private Set<Set<NodeId>> links(List<String> words, String usage) {
        checkArguments(words, 2, usage);
        NodeId one = node(words.get(0));
        if (words.get(1).equals(ALL)) {
            return cluster.now().between(List.of(Set.of(one)));
        } else if (words.get(1).equals(one.name())) {
            throw new BadInputException("a link has two different nodes, found " + one + " twice");
        }
        return Set.of(Set.of(one, node(words.get(1))));
    }

    private void cut(Set<Set<NodeId>> links) {
        transcript.lost(cluster.fault(new Choice.Partition<>(links)));
    }

    private void expect(List<String> words) {
        if (words.size() < 2) {
            throw new BadInputException("expected expect NODE FIELD VALUE...");
        }
        NodeId node = node(words.get(0));
        Condition.of(
                        words.subList(1, words.size()),
                        Notation.fields(cluster.now().state(node)))
                .stream()
                .filter(condition -> !condition.holds())
                .forEach(condition ->
                        problems.add(file.name() + ":" + line.number() + ": " + node + " " + condition.difference()));
    }
}
