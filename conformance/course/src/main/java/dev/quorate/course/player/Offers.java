package dev.quorate.course.player;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.Network.Break;
import dev.quorate.harness.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the moves at the nodes, links and messages of a cluster. Events without effect are left out. */
final class Offers<S, E, M> {
    private final Cluster<S, E, M, ?> cluster;
    private final Binding<S, E, M> binding;
    private final List<NodeId> nodes;
    private final List<Offer<E, M>> all = new ArrayList<>();

    private Offers(Cluster<S, E, M, ?> cluster) {
        this.cluster = cluster;
        binding = cluster.world().binding();
        nodes = cluster.world().nodes();
    }

    /** All moves, if clients ask for this command. Their lines differ. */
    static <S, E, M> List<Offer<E, M>> of(Cluster<S, E, M, ?> cluster, Clock<S, E, M> clock, Command command) {
        Offers<S, E, M> offers = new Offers<>(cluster);
        for (NodeId node : offers.nodes) {
            offers.addEvents(node, clock, command);
            offers.addLinks(node);
        }
        offers.addPartition("heal", Set.of());
        offers.addMessages();
        offers.addCopies();
        return offers.all;
    }

    private void add(String line, Choice<E, M> choice) {
        all.add(new Offer<>(line, Optional.empty(), List.of(choice)));
    }

    private void addEvents(NodeId node, Clock<S, E, M> clock, Command command) {
        if (cluster.crashed().contains(node)) {
            add("restart " + node, new AtNode<>(node, binding.restart(node)));
            return;
        }
        add("crash " + node, new Choice.Crash<>(node));
        Set<E> events = new LinkedHashSet<>();
        if (!(cluster.world().simulation().service() instanceof ClientService.None)) {
            events.add(binding.request(node, command));
        }
        events.addAll(binding.events(node, nodes));
        // Events with arguments other than nodes are known only to the timers.
        events.addAll(clock.expiring(node));
        events.remove(binding.restart(node));
        for (E event : events) {
            AtNode<E, M> step = new AtNode<>(node, event);
            if (cluster.hasEffect(step)) {
                add(binding.isRequest(event) ? "propose " + node + " " + command.name() : line(event), step);
            }
        }
    }

    private static String line(Object event) {
        String words = event.getClass().getSimpleName().replaceAll("([a-z])([A-Z])", "$1-$2");
        return words.toLowerCase(Locale.ROOT) + " "
                + Binding.arguments(event).stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    // Links.

    private void addLinks(NodeId node) {
        Set<Set<NodeId>> own = cluster.between(List.of(Set.of(node)));
        // As in a scenario, "partition" replaces what is cut, and "cut" adds to it.
        addPartition(cluster.cut().isEmpty() ? "partition " + node : "cut " + node + " *", cutting(own));
        addPartition("heal " + node + " *", healing(own));
        for (NodeId peer : nodes.subList(nodes.indexOf(node) + 1, nodes.size())) {
            Set<NodeId> pair = Set.of(node, peer);
            addPartition("cut " + node + " " + peer, cutting(Set.of(pair)));
            addPartition("heal " + node + " " + peer, healing(Set.of(pair)));
            if (nodes.size() > 3) {
                addPartition("partition " + node + " " + peer, cluster.between(List.of(pair)));
            }
        }
    }

    private void addPartition(String line, Set<Set<NodeId>> cut) {
        if (!cut.equals(cluster.cut())) {
            add(line, new Choice.Partition<>(cut));
        }
    }

    private Set<Set<NodeId>> cutting(Set<Set<NodeId>> links) {
        Set<Set<NodeId>> more = new HashSet<>(cluster.cut());
        more.addAll(links);
        return more;
    }

    private Set<Set<NodeId>> healing(Set<Set<NodeId>> links) {
        Set<Set<NodeId>> fewer = new HashSet<>(cluster.cut());
        fewer.removeAll(links);
        return fewer;
    }

    // Messages.

    private void addMessages() {
        List<AddressedMessage<NodeId, M>> letters = cluster.transit().letters();
        List<String> names = names(letters);
        for (int i = 0; i < letters.size(); i++) {
            AddressedMessage<NodeId, M> letter = letters.get(i);
            if (cluster.mayArrive(letter)) {
                addMessage(letter, names.get(i));
            }
        }
    }

    private void addMessage(AddressedMessage<NodeId, M> letter, String name) {
        Optional<M> message = Optional.of(letter.message());
        Choice<E, M> arrival = cluster.arrival(letter.to(), letter.message());
        all.add(new Offer<>("deliver " + name, message, List.of(arrival)));
        if (!cluster.transit().late().contains(letter)) {
            all.add(new Offer<>("delay " + name, message, List.of(new Choice.Delay<>(letter))));
        }
        if (binding.connections().isEmpty()) {
            all.add(new Offer<>("duplicate " + name, message, List.of(new Choice.Duplicate<>(letter), arrival)));
            all.add(new Offer<>("drop " + name, message, List.of(new Choice.Drop<>(letter))));
        } else if (!letter.from().equals(letter.to())) {
            Choice<E, M> broken = new Choice.InNetwork<>(new Break<>(letter.from(), letter.to()));
            all.add(new Offer<>("disconnect " + name, message, List.of(broken)));
        }
    }

    /** The specs let a copy of any earlier message arrive at any time, unless the nodes use connections. */
    private void addCopies() {
        Set<AddressedMessage<NodeId, M>> onTheirWay =
                new HashSet<>(cluster.transit().letters());
        List<AddressedMessage<NodeId, M>> copies = new ArrayList<>();
        for (M message : cluster.transit().network().arriving()) {
            binding.to(message).stream()
                    .sorted()
                    .map(to -> new AddressedMessage<>(binding.from(message), to, message))
                    .filter(letter -> !onTheirWay.contains(letter) && cluster.mayArrive(letter))
                    .filter(letter -> cluster.hasEffect(cluster.arrival(letter.to(), message)))
                    .forEach(copies::add);
        }
        List<String> names = names(copies);
        for (int i = 0; i < copies.size(); i++) {
            M message = copies.get(i).message();
            Choice<E, M> arrival = cluster.arrival(copies.get(i).to(), message);
            all.add(new Offer<>("repeat " + names.get(i), Optional.of(message), List.of(arrival)));
        }
    }

    /** Names such as {@code n1->n2 RequestVote}. Letters that would have the same name are numbered from 1. */
    private List<String> names(List<AddressedMessage<NodeId, M>> letters) {
        List<String> names = letters.stream()
                .map(letter -> letter.from() + "->" + letter.to() + " "
                        + letter.message().getClass().getSimpleName())
                .toList();
        Map<String, Integer> total = new HashMap<>();
        names.forEach(name -> total.merge(name, 1, Integer::sum));
        Map<String, Integer> seen = new HashMap<>();
        List<String> distinct = new ArrayList<>();
        for (String name : names) {
            distinct.add(total.get(name) == 1 ? name : name + " " + seen.merge(name, 1, Integer::sum));
        }
        return distinct;
    }
}
