package dev.quorate.course.living;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.core.Step;
import dev.quorate.core.Timing;
import dev.quorate.harness.time.Agenda;
import dev.quorate.harness.time.NodeTimers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Five nodes that run by themselves, and one client. Times are whole milliseconds. The same moves at the same times give the
 * same run, so the page goes back by playing them again.
 *
 * <p>A move is {@code write}, {@code crash NODE}, {@code restart NODE}, {@code isolate NODE}, {@code cut NODE NODE}, {@code heal
 * NODE NODE} or {@code repair}. A node is one of {@code n1} to {@code n5}, or {@code leader}.
 *
 * <p>Each protocol may elect other leaders. So a {@link #recorded} move names parts, as in a play, and says which part was
 * leading. If another node leads in a replay, the two swap their parts, but only if they have the same faults just now. So at each
 * moment, all protocols have the same faults, apart from the names of the nodes.
 */
public final class LivingCluster<S, E, M> {
    private static final long MILLISECOND = 1_000;
    private static final long DELAY = 40 * MILLISECOND;
    private static final int LATEST_NEWS = 5;
    private static final String UNDER = " under ";
    private static final List<NodeId> NODES =
            Stream.of("n1", "n2", "n3", "n4", "n5").map(NodeId::new).toList();

    private final TimedProtocol<S, E, M> protocol;
    private final Agenda agenda = new Agenda();
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Server> servers = new ArrayList<>();
    private final Set<Set<NodeId>> cut = new HashSet<>();
    private final List<Flight<M>> flights = new ArrayList<>();
    private final List<Value> news = new ArrayList<>();

    /** The server that plays each part. The parts have the names of the nodes. */
    private final List<Server> cast = new ArrayList<>();

    /** The number of writes that wait for a leader. */
    private int postponed;

    /** The last two times at which something visible has happened. */
    private int changedAt;

    private int changedBefore;
    private int writes;

    private record Flight<M>(NodeId from, NodeId to, int sentAt, M message) {}

    private LivingCluster(TimedProtocol<S, E, M> protocol) {
        this.protocol = protocol;
        NODES.forEach(node -> servers.add(new Server(node)));
        cast.addAll(servers);
    }

    /**
     * A cluster at the time 0.
     *
     * @throws BadInputException unless the protocol is {@code raft}, {@code multi-paxos} or {@code zab}
     */
    public static LivingCluster<?, ?, ?> of(String protocol) {
        return new LivingCluster<>(TimedProtocol.named(protocol, Set.copyOf(NODES)));
    }

    private final class Server {
        final NodeId id;
        final NodeTimers timers;

        /** The commands whose answers the client expects from this server. */
        final List<Command> awaited = new ArrayList<>();

        Timing<S, E> timing = protocol.timing().get();
        S state;
        boolean isUp = true;

        /** The term in which it has last timed out. An isolated node does so repeatedly, which is shown once. */
        long timedOutIn = -1;

        Server(NodeId id) {
            this.id = id;
            state = protocol.core().initial(id);
            timers = new NodeTimers(timing.timers(), agenda, this::duration, this::expire);
            timing.started(timers);
        }

        /** In each protocol, the last node wins the first election, so that a fault means the same in all. */
        private long duration(long min, long max) {
            if (now() == 0) {
                return protocol.lastWinsTie() || id.equals(NODES.getLast()) ? min : max;
            }
            return (min / MILLISECOND + random.nextInt((int) ((max - min) / MILLISECOND) + 1)) * MILLISECOND;
        }

        ReplicatedLog.Status status() {
            return protocol.log().status(id, state);
        }

        boolean leads() {
            return isUp && status().leader().equals(Optional.of(id));
        }

        private void expire(int timer) {
            if (timer == protocol.electionTimer()
                    && (timedOutIn != status().term() || status().leader().isPresent())) {
                timedOutIn = status().term();
                tell("timeout", id);
            }
            timing.ended(timer, timers);
            timing.due(id, timer, state).forEach(event -> step(event, true));
        }

        void receive(M message) {
            E receipt = protocol.log().receive(id, message);
            if (isUp && timing.takes(receipt, agenda.now())) {
                step(receipt, false);
            }
        }

        private void step(E event, boolean isOfTimer) {
            S before = state;
            boolean led = leads();
            Optional<NodeId> followed = status().leader().filter(leader -> !led && !isOfTimer);
            long term = status().term();
            long committed = status().commitIndex();
            Step<S, M> step = protocol.core().step(before, event);
            state = step.state();
            timing.stepped(before, event, state, timers);
            if (isOfTimer && timing.skips(before, event, state)) {
                step(event, true);
                return;
            }
            for (M message : step.messages()) {
                NODES.stream()
                        .filter(protocol.log().receivers(message)::contains)
                        .forEach(to -> send(new Flight<>(id, to, now(), message)));
            }
            if (!state.equals(before)) {
                changed();
            }
            if (leads() != led) {
                tell(led ? "resigns" : "leads", id, status().term());
                for (; postponed > 0; postponed--) {
                    agenda.in(2 * DELAY, LivingCluster.this::write);
                }
            }
            if (status().leader().isEmpty() && status().term() == term) {
                followed.ifPresent(leader -> tell("abandons", id, leader));
            }
            answer(committed);
        }

        private void answer(long committedBefore) {
            if (!leads()) {
                awaited.forEach(command -> tell("unanswered", id, command.name()));
                awaited.clear();
            }
            for (long index = committedBefore + 1; !awaited.isEmpty() && index <= status().commitIndex(); index++) {
                protocol.log()
                        .command(state, index)
                        .filter(awaited::remove)
                        .ifPresent(command -> tell("committed", id, command.name()));
            }
        }

        void write() {
            Command command =
                    new Command((char) ('a' + writes % 26) + (writes < 26 ? "" : String.valueOf(writes / 26)));
            long last = status().lastIndex();
            step(protocol.log().submit(id, command), false);
            if (status().lastIndex() > last) {
                writes++;
                awaited.add(command);
            }
            tell(status().lastIndex() > last ? "write" : "refused", id, command.name());
        }

        /** The node loses its memory at once, so that the picture shows only its disk. */
        void crash() {
            if (isUp) {
                isUp = false;
                timers.stopAll();
                state = protocol.core().step(state, protocol.log().restart(id)).state();
                tell("crash", id);
                answer(0);
            }
        }

        void restart() {
            if (!isUp) {
                isUp = true;
                timing = protocol.timing().get();
                timing.started(timers);
                tell("restart", id);
            }
        }

        Value view() {
            int timer = protocol.electionTimer();
            Stream<Long> span =
                    timers.isRunning(timer) ? Stream.of(timers.startOf(timer), timers.endOf(timer)) : Stream.of();
            return Value.record(Map.of(
                    "name",
                    Value.of(id.name()),
                    "isUp",
                    Value.of(isUp),
                    "leads",
                    Value.of(leads()),
                    "term",
                    Value.of(status().term()),
                    "state",
                    protocol.state().apply(state),
                    "timer",
                    sequence(span.map(micros -> Value.of(micros / MILLISECOND)))));
        }
    }

    /** A link is cut in its middle, so a message that has passed there still arrives. */
    private void send(Flight<M> flight) {
        Server receiver = servers.get(NODES.indexOf(flight.to()));
        if (flight.from().equals(flight.to())) {
            agenda.in(0, () -> receiver.receive(flight.message()));
            return;
        }
        flights.add(flight);
        changed();
        agenda.in(DELAY / 2, () -> {
            if (cut.contains(Set.of(flight.from(), flight.to()))) {
                land(flight);
            } else {
                agenda.in(DELAY / 2, () -> {
                    land(flight);
                    receiver.receive(flight.message());
                });
            }
        });
    }

    private void land(Flight<M> flight) {
        flights.remove(flight);
        changed();
    }

    private void changed() {
        changedBefore = changedAt < now() ? changedAt : changedBefore;
        changedAt = now();
    }

    private void tell(String what, Object... details) {
        news.add(Value.record(
                Map.of("at", Value.of(now()), "what", Value.of(what), "details", names(Stream.of(details)))));
        changed();
    }

    /** The current time. */
    public int now() {
        return (int) (agenda.now() / MILLISECOND);
    }

    /** Lets time pass until then. Returns whether the {@link #view} has changed. */
    public boolean runUntil(int time) {
        int before = changedAt;
        while (agenda.nextTime() <= time * MILLISECOND) {
            agenda.next();
        }
        agenda.skip(Math.max(0, time * MILLISECOND - agenda.now()));
        return changedAt != before;
    }

    /**
     * The form in which a move can be made now, and again in a replay with any protocol. A move against the leader misses if
     * no node leads.
     *
     * @throws BadInputException if there is no such node
     */
    public String recorded(String line) {
        List<String> words = List.of(line.split(" ", -1));
        Optional<String> leader = leader().map(this::partOf);
        if (words.contains("leader") && leader.isEmpty()) {
            return "miss";
        }
        StringBuilder move = new StringBuilder(words.get(0));
        for (String name : words.subList(1, words.size())) {
            move.append(' ').append(name.equals("leader") ? leader.orElseThrow() : partOf(servers.get(number(name))));
        }
        return move + leader.map(part -> UNDER + part).orElse("");
    }

    /**
     * Makes a {@link #recorded} move now. A write waits until a node leads.
     *
     * @throws BadInputException if there is no such move
     */
    public void move(String recorded) {
        String[] halves = recorded.split(UNDER, 2);
        if (halves.length > 1) {
            leader().ifPresent(leader -> recast(leader, cast.get(number(halves[1]))));
        }
        List<String> words = List.of(halves[0].split(" ", -1));
        List<Server> named = words.stream()
                .skip(1)
                .map(part -> cast.get(number(part)))
                .distinct()
                .toList();
        switch (words.get(0) + "/" + named.size()) {
            case "write/0" -> write();
            case "miss/0" -> miss();
            case "crash/1" -> named.get(0).crash();
            case "restart/1" -> named.get(0).restart();
            case "isolate/1" -> isolate(named.get(0).id);
            case "cut/2", "heal/2" -> changeLink(words.get(0), named.get(0).id, named.get(1).id);
            case "repair/0" -> {
                cut.clear();
                servers.forEach(Server::restart);
                tell("repair");
            }
            default -> throw new BadInputException("unknown move: " + recorded);
        }
        runUntil(now());
    }

    private void recast(Server one, Server other) {
        boolean haveSameLinks = NODES.stream()
                .filter(third -> !third.equals(one.id) && !third.equals(other.id))
                .allMatch(third -> cut.contains(Set.of(one.id, third)) == cut.contains(Set.of(other.id, third)));
        if (one.isUp == other.isUp && haveSameLinks) {
            Collections.swap(cast, cast.indexOf(one), cast.indexOf(other));
        }
    }

    private Optional<Server> leader() {
        return servers.stream()
                .filter(Server::leads)
                .max(Comparator.comparingLong(server -> server.status().term()));
    }

    private String partOf(Server server) {
        return NODES.get(cast.indexOf(server)).name();
    }

    private static int number(String name) {
        int number = NODES.stream().map(NodeId::name).toList().indexOf(name);
        if (number < 0) {
            throw new BadInputException("unknown node " + name);
        }
        return number;
    }

    private void write() {
        Optional<Server> leader = leader();
        if (leader.isPresent()) {
            leader.get().write();
        } else {
            postponed++;
            tell("leaderless", "write");
        }
    }

    /** A replay may have a leader at this moment. The move still misses, so that the faults stay the same. */
    private void miss() {
        if (leader().isEmpty()) {
            tell("leaderless", "miss");
        }
    }

    private void isolate(NodeId node) {
        NODES.stream().filter(other -> !other.equals(node)).forEach(other -> cut.add(Set.of(node, other)));
        tell("isolate", node);
    }

    private void changeLink(String verb, NodeId one, NodeId other) {
        if (verb.equals("cut") ? cut.add(Set.of(one, other)) : cut.remove(Set.of(one, other))) {
            tell(verb, one, other);
        }
    }

    /** The {@code nodes}, the {@code cut} links, the {@code flights} of messages, the latest {@code news}, and the times of the last two {@code changes}. */
    public Value view() {
        return Value.record(Map.of(
                "nodes", sequence(servers.stream().map(Server::view)),
                "cut", sequence(cut.stream().map(link -> names(NODES.stream().filter(link::contains)))),
                "flights", sequence(flights.stream().map(this::viewOf)),
                "news", sequence(news.stream().skip(Math.max(0, news.size() - LATEST_NEWS))),
                "changes", sequence(Stream.of(Value.of(changedBefore), Value.of(changedAt)))));
    }

    private Value viewOf(Flight<M> flight) {
        return Value.record(Map.of(
                "ends",
                names(Stream.of(flight.from(), flight.to())),
                "span",
                sequence(Stream.of(Value.of(flight.sentAt()), Value.of(flight.sentAt() + DELAY / MILLISECOND))),
                "message",
                protocol.message().apply(flight.message())));
    }

    private static Value names(Stream<?> things) {
        return sequence(things.map(thing -> Value.of(thing.toString())));
    }

    private static Value sequence(Stream<Value> elements) {
        return Value.sequence(elements.toList());
    }
}
