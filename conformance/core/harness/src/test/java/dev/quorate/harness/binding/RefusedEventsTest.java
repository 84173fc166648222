package dev.quorate.harness.binding;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.harness.check.ProtocolModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events that the check invents to see whether the code refuses them. */
class RefusedEventsTest {
    private static final String SPEC = """
            ---- MODULE Ping ----
            EXTENDS Naturals
            CONSTANT Node
            VARIABLES nodes, network, event
            View == <<nodes, network>>
            Init == nodes = [n \\in Node |-> [heard |-> 0]] /\\ network = {} /\\ event = [type |-> "Init"]
            Send(n, p) == /\\ n # p /\\ nodes' = nodes /\\ network' = network \\cup {[from |-> n, to |-> p]}
                          /\\ event' = [type |-> "Send", node |-> n, peer |-> p]
            Receive(m, now) == /\\ now > nodes[m.to].heard /\\ nodes' = [nodes EXCEPT ![m.to].heard = now]
                               /\\ network' = network
                               /\\ event' = [type |-> "Receive", node |-> m.to, message |-> m, now |-> now,
                                            sender |-> m.from]
            Next == \\/ \\E n, p \\in Node : Send(n, p)
                    \\/ \\E m \\in network, now \\in 1..2 : Receive(m, now)
            ====
            """;
    private static final String MODEL = """
            \\* @module Ping
            \\* @expect verified
            \\* @distinct 16
            CONSTANT Node = {n1, n2}
            INIT Init
            NEXT Next
            VIEW View
            """;

    @TempDir
    private Path folder;

    record Node(int heard) {}

    record Message(NodeId from, NodeId to) {}

    sealed interface Event {}

    record Send(NodeId node, NodeId peer) implements Event {
        Send {
            if (node.equals(peer)) {
                throw new IllegalArgumentException("no node sends to itself");
            }
        }
    }

    record Receive(NodeId node, Message message, int now, NodeId sender) implements Event {}

    private record Ping(boolean hasGuard) implements Protocol<Node, Event, Message> {
        @Override
        public Node initial(NodeId node) {
            return new Node(0);
        }

        @Override
        public Step<Node, Message> step(Node state, Event event) {
            if (event instanceof Send send) {
                return Step.sending(state, new Message(send.node, send.peer));
            }
            int now = ((Receive) event).now;
            return Step.to(hasGuard && now <= state.heard ? state : new Node(now));
        }
    }

    @Test
    void anEventThatItsConstructorRejectsCannotHappen() throws IOException {
        check(new Ping(true));
    }

    @Test
    void aMessageIsTriedWithTheOtherArgumentsOfItsEvent() {
        String story =
                assertThrows(AssertionError.class, () -> check(new Ping(false))).getMessage();
        assertTrue(story.contains(", with now 1"), story);
        assertTrue(story.contains("heard: the spec 2, the code 1"), story);
    }

    private void check(Ping code) throws IOException {
        Path models = Files.createDirectories(folder.resolve("ping/models"));
        Files.writeString(models.resolveSibling("Ping.tla"), SPEC);
        ProtocolModel.of(Files.writeString(models.resolve("two.cfg"), MODEL))
                .isFollowedBy(Binding.of("ping", Node.class, Event.class, Message.class, constants -> code));
    }
}
