package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.forwarding.Decision;
import dev.quorate.forwarding.Forwarding;
import dev.quorate.forwarding.Message;
import dev.quorate.forwarding.Message.Confirm;
import dev.quorate.forwarding.Message.Confirmation;
import dev.quorate.forwarding.Message.Question;
import dev.quorate.forwarding.Node;
import dev.quorate.forwarding.Node.Asked;
import dev.quorate.forwarding.View;
import java.util.List;
import java.util.Set;

/** Bugs of forwarding, of reads at followers, and of the expiry of sessions. Our server once had the first five. */
@Planted(
        in = Forwarding.class,
        spec = "forwarding",
        simulate = {})
public final class ForwardingBugs {
    private ForwardingBugs() {}

    @Bug(
            value = "The decision of a deposed leader stays valid, and ends a living session later.",
            method = "isOfKeeper",
            model = "forwarding/deposed-leader")
    public static boolean deposedLeader(Decision d, View v) {
        return true;
    }

    @Bug(
            value = "After a restart, the answer to a question of the former process confirms a read.",
            method = "isForThisLife",
            model = "forwarding/former-life")
    public static boolean formerLife(Node s, Confirmation m) {
        return true;
    }

    @Bug(
            value = "A sign of life is sent once. If it gets lost, the answer to the next question hides that.",
            method = "signs",
            model = "forwarding/lost-sign")
    public static Set<Long> lostSign(List<Asked> asked) {
        return asked.getLast().signs();
    }

    @Bug(
            value = "The decision to end a lease also ends a later one with the same id.",
            method = "hasStamp",
            model = "forwarding/same-id")
    public static boolean sameId(View v, long x, long stamp) {
        return v.sessions().containsKey(x);
    }

    @Bug(
            value = "A leader confirms a sign of life while its decision to end the session is on the way.",
            method = "canHear",
            model = "forwarding/heard-too-late")
    public static boolean heardTooLate(Node s, View v, Question q) {
        return q.signs().stream()
                .allMatch(
                        x -> Forwarding.isKeeper(s, v) && !v.silences().since().containsKey(x));
    }

    @Bug(
            value = "A leader confirms a sign of life, although another one has taken over since it heard it.",
            method = "isStillHeard",
            model = "forwarding/heard-by-former-keeper")
    public static boolean heardByFormerKeeper(Confirm c, View v) {
        return true;
    }

    @Bug(
            value = "A new leader is not sent the commands that wait.",
            method = "forwardAgain",
            model = "forwarding/stranded")
    public static Set<Message> stranded(NodeId n, Node s) {
        return Set.of();
    }

    @Bug(
            value = "A command is answered although it came too early to take effect.",
            method = "apply",
            model = "forwarding/premature")
    public static Step<Node, Message> premature(
            Original<Step<Node, Message>> apply, Node s, Command c, boolean premature) {
        return apply.call(s, c, false);
    }

    @Bug(
            value = "Each new leader starts all timeouts again, so changes of leader keep a dead client's lease alive.",
            method = "inherited",
            model = "forwarding/timers-start-again",
            simulate = "multi-paxos sick",
            seen = "etcd-io/etcd#9888 leases do not expire while the leader keeps changing")
    public static long timersStartAgain(View v, long x) {
        return 0;
    }

    @Bug(
            value = "A leader confirms a sign of life, and the next one still counts the silence before it.",
            method = "needsRenewal",
            model = "forwarding/no-renewal")
    public static boolean noRenewal(View v, long x) {
        return false;
    }
}
