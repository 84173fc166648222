package dev.quorate.suite.raft;

import dev.quorate.core.LinearizableReads.Ticket;
import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.LogView.Ghost;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.Simulation.Property;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.Role;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The promise of a lease, and the assumption about clocks that it needs: see {@code MCRaftLease.tla}. */
final class RaftLeases {
    static final String CLOCKS_AGREE = "ClocksAgree";

    private RaftLeases() {}

    static List<Property<Node, Event, Ghost<Entry>>> properties() {
        return List.of(
                Property.inEveryStep(
                        CLOCKS_AGREE,
                        m -> !(m.event() instanceof Event.Timeout
                                        || m.event() instanceof Event.Restart
                                        || m.event() instanceof Event.LoseTail)
                                || !supportsLease(m)),
                Property.invariant(
                        "LeaseReadsLinearizable",
                        m -> m.nodes().stream()
                                .allMatch(s -> !s.holdsLease()
                                        || s.commitIndex() >= m.ghost().last())),
                Property.inEveryStep(
                        "LeasesAreBacked",
                        m -> m.names().stream().allMatch(n -> !m.state(n).holdsLease() || isBacked(n, m))));
    }

    private static boolean isBacked(NodeId n, ClusterStep<Node, Event, Ghost<Entry>> m) {
        Node s = m.state(n);
        Set<NodeId> waiting = new HashSet<>(Set.of(n));
        m.ghost().heard().forEach((p, heard) -> {
            if (heard.term() == s.currentTerm() && heard.round() > s.leading().expired()) {
                waiting.add(p);
            }
        });
        boolean hasAsked = m.event() instanceof Event.Receive receive
                && receive.message() instanceof Message.TimeoutNow request
                && request.term() == s.currentTerm();
        return !hasAsked && s.log().configurationAt(s.log().lastIndex()).isQuorum(waiting);
    }

    private static boolean supportsLease(ClusterStep<Node, Event, Ghost<Entry>> m) {
        Ticket heard = m.ghostBefore().heard().get(m.node());
        return heard != null
                && m.nodes().stream()
                        .anyMatch(s -> s.role() == Role.LEADER
                                && s.currentTerm() == heard.term()
                                && heard.round() > s.leading().expired());
    }

    /** Also keeps the ghost variable {@code heard}. */
    static Simulation.GhostStep<Node, Event, Ghost<Entry>> hearing(
            Simulation.GhostStep<Node, Event, Ghost<Entry>> others) {
        return (old, node, before, event, after) -> {
            Ghost<Entry> ghost = others.after(old, node, before, event, after);
            if (!(event instanceof Event.Receive receive)
                    || receive.message().term() != after.currentTerm()
                    || round(receive.message()).isEmpty()) {
                return ghost;
            }
            Ticket last = ghost.heard().get(node);
            long known = last != null && last.term() == after.currentTerm() ? last.round() : 0;
            Ticket heard = new Ticket(
                    after.currentTerm(),
                    Math.max(known, round(receive.message()).get()));
            return new Ghost<>(
                    ghost.origin(), ghost.committed(), ghost.reads(), Sets.except(ghost.heard(), node, heard));
        };
    }

    /** The round of reads in a leader's message. */
    static Optional<Long> round(Message message) {
        if (message instanceof Message.AppendEntries entries) {
            return Optional.of(entries.round());
        }
        return message instanceof Message.InstallSnapshot snapshot ? Optional.of(snapshot.round()) : Optional.empty();
    }
}
