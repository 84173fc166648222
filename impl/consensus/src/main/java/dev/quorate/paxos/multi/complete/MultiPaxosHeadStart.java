package dev.quorate.paxos.multi.complete;

import dev.quorate.core.Command;
import dev.quorate.core.HeadStart;
import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import java.util.List;
import java.util.Set;

/** Starts Multi-Paxos at large ballots, slots and rounds. */
public record MultiPaxosHeadStart(Set<NodeId> nodes) implements HeadStart<Node, Event> {
    @Override
    public Node initial(Node s, long number, List<Command> state) {
        return s.withBallot(number).withSnapshot(new Snapshot(number, state), List.of());
    }

    @Override
    public Node before(Node s, Event event, long number) {
        return event instanceof Event.ReadIndex && s.reading().round() == 0
                ? s.withReading(Reading.first(Sets.minus(nodes, event.node())).withRound(number))
                : s;
    }
}
