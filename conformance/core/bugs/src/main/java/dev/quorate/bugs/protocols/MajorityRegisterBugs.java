package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.replication.majority.MajorityRegister;
import dev.quorate.replication.majority.Message;
import dev.quorate.replication.majority.Message.Reply;
import dev.quorate.replication.majority.Message.Write;
import dev.quorate.replication.majority.Node;
import dev.quorate.replication.majority.Phase;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Bugs of a register that relies on majorities alone. */
@Planted(
        in = MajorityRegister.class,
        spec = "majority-register",
        simulate = "5 chaos stragglers=0.3 clients=8 think=10")
public final class MajorityRegisterBugs {
    private MajorityRegisterBugs() {}

    @Bug(value = "A late write replaces a later one.", method = "takes", model = "majority-register/take-any")
    public static boolean lateWrite(Node s, Write m) {
        return true;
    }

    @Bug(value = "A restarted node forgets its value.", method = "durable", model = "majority-register/forget-value")
    public static Node forgottenValue(Original<Node> durable, Node s) {
        Node t = durable.call(s);
        return new Node(Optional.empty(), t.taken(), t.operation(), t.phase(), t.request(), t.heard());
    }

    @Bug(
            value = "A restarted node forgets which writes it has accepted.",
            method = "durable",
            model = "majority-register/forget-taken")
    public static Node forgottenWrites(Original<Node> durable, Node s) {
        Node t = durable.call(s);
        Map<NodeId, Integer> none = new HashMap<>(t.taken());
        none.replaceAll((node, number) -> 0);
        return new Node(t.value(), none, t.operation(), t.phase(), t.request(), t.heard());
    }

    @Bug(
            value = "An answer to an earlier operation counts.",
            method = "isAwaited",
            model = "majority-register/any-answer")
    public static boolean lateAnswer(Node s, Message m, Phase phase) {
        return s.phase() == phase;
    }

    @Bug(value = "One node is a quorum.", method = "isQuorum")
    public static boolean oneIsEnough(Set<NodeId> members) {
        return !members.isEmpty();
    }

    @Bug(value = "Nodes ignore the answers to their reads.", method = "handleReply")
    public static Step<Node, Message> deafReader(Node s, Reply m) {
        return Step.to(s);
    }
}
