package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.paxos.Ballots;
import dev.quorate.paxos.multi.Message;
import dev.quorate.paxos.multi.Message.Accept;
import dev.quorate.paxos.multi.Message.Accepted;
import dev.quorate.paxos.multi.Message.Promise;
import dev.quorate.paxos.multi.MultiPaxos;
import dev.quorate.paxos.multi.Node;
import java.util.List;
import java.util.Map;

/** Bugs of Multi-Paxos in its textbook version. */
@Planted(in = MultiPaxos.class, spec = "multi-paxos", simulate = "3 chaos")
public final class MultiPaxosBugs {
    private MultiPaxosBugs() {}

    @Bug(
            value = "A restarted node forgets which ballot it has promised.",
            method = "durable",
            model = "multi-paxos/forget-ballot")
    public static Node forgottenPromise(Original<Node> durable, Node s) {
        return durable.call(s).withBallot(0);
    }

    @Bug(
            value = "A restarted node forgets what it has accepted.",
            method = "durable",
            model = "multi-paxos/forget-accepted")
    public static Node forgottenProposals(Original<Node> durable, Node s) {
        return durable.call(s).withAccepted(Map.of());
    }

    @Bug(
            value = "A new leader ignores what others have accepted.",
            method = "handlePromise",
            model = "multi-paxos/own-command")
    public static Step<Node, Message> ownCommand(Original<Step<Node, Message>> handle, NodeId n, Node s, Promise m) {
        return handle.call(n, s, new Promise(m.from(), m.to(), m.ballot(), Map.of()));
    }

    @Bug(
            value = "Two candidates use the same ballot.",
            method = "next",
            in = Ballots.class,
            model = "multi-paxos/shared-ballots")
    public static int sharedBallot(NodeId proposer, int ballot) {
        return ballot + 1;
    }

    @Bug(
            value = "An acceptor stores a command that nobody has sent.",
            method = "handleAccept",
            model = "multi-paxos/invented-command")
    public static Step<Node, Message> inventedCommand(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Accept m) {
        return handle.call(n, s, new Accept(m.from(), m.to(), m.ballot(), m.slot(), new Command("invented")));
    }

    @Bug(value = "A late message makes the known log shorter.", method = "longer", model = "multi-paxos/last-word")
    public static List<Command> lastWord(List<Command> log, List<Command> told) {
        return told;
    }

    @Bug(value = "A leader ignores all acceptances.", method = "handleAccepted")
    public static Step<Node, Message> deafLeader(NodeId n, Node s, Accepted m) {
        return Step.to(s);
    }
}
