package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Step;
import dev.quorate.replication.primarybackup.Message;
import dev.quorate.replication.primarybackup.Message.Copied;
import dev.quorate.replication.primarybackup.Message.Copy;
import dev.quorate.replication.primarybackup.Node;
import dev.quorate.replication.primarybackup.PrimaryBackup;
import java.util.List;
import java.util.Set;

/** Bugs of primary-backup replication. */
@Planted(
        in = PrimaryBackup.class,
        spec = "primary-backup",
        simulate = "3 chaos loss=0.4 stragglers=0.3 clients=10 think=5",
        // Nodes stop for good, so only the start of a run is interesting.
        runSteps = 1000)
public final class PrimaryBackupBugs {
    private PrimaryBackupBugs() {}

    @Bug(
            value = "The primary answers before its backups have the command.",
            method = "settle",
            model = "primary-backup/acknowledge-first")
    public static Node earlyAnswer(Node s) {
        return s.withAcked(s.log().size());
    }

    @Bug(
            value = "The primary answers as soon as one backup has the command.",
            method = "handleCopied",
            model = "primary-backup/one-is-enough")
    public static Step<Node, Message> oneBackupIsEnough(Original<Step<Node, Message>> handle, Node s, Copied m) {
        return handle.call(s.withAwaited(Set.of(m.from())), m);
    }

    @Bug(value = "A restarted primary assumes that its backups have everything.", method = "restart")
    public static Step<Node, Message> trustingRestart(Original<Step<Node, Message>> restart, NodeId n, Node s) {
        Node t = restart.call(n, s).state();
        return Step.to(
                t.awaited().isEmpty()
                        ? t
                        : t.withAwaited(Set.of()).withAcked(t.log().size()));
    }

    @Bug(
            value = "A new primary assumes that its backups have everything.",
            method = "takeOver",
            seen = "elastic/elasticsearch#23503 replicas can differ from a new primary")
    public static Step<Node, Message> trustingTakeOver(Original<Step<Node, Message>> takeOver, NodeId n, Node s) {
        Node t = takeOver.call(n, s).state();
        return Step.to(
                t.equals(s) ? s : t.withAwaited(Set.of()).withAcked(t.log().size()));
    }

    @Bug(value = "A restarted node forgets its log.", method = "durable", model = "primary-backup/forget-log")
    public static Node forgottenLog(Original<Node> durable, Node s) {
        return durable.call(s).withLog(List.of());
    }

    @Bug(
            value = "A restarted node forgets who the primary is.",
            method = "durable",
            model = "primary-backup/forget-primary")
    public static Node forgottenPrimary(Original<Node> durable, Node s) {
        return durable.call(s).withPrimary(new NodeId("n1"));
    }

    @Bug(
            value = "A backup obeys a primary that was replaced.",
            method = "isEarlier",
            model = "primary-backup/nobody-is-earlier",
            seen = "elastic/elasticsearch#17044 replicas could not tell an old primary from the new one")
    public static boolean replacedPrimary(NodeId p, NodeId q) {
        return false;
    }

    @Bug(
            value = "A backup acknowledges a command although it lacks the one before.",
            method = "handleCopy",
            seen = "oxia-db/oxia#1239 an empty follower accepts entry 8 without 0 to 7")
    public static Step<Node, Message> gapInLog(Original<Step<Node, Message>> handle, NodeId n, Node s, Copy m) {
        int index = Math.min(m.index(), s.log().size() + 1);
        Step<Node, Message> step = handle.call(n, s, new Copy(m.from(), m.to(), index, m.command()));
        return step.messages().isEmpty()
                ? step
                : new Step<>(step.state(), Set.of(new Copied(n, Set.of(m.from()), m.index())));
    }

    @Bug(value = "A backup's acknowledgement of an earlier command counts for the last one.", method = "handleCopied")
    public static Step<Node, Message> lateAcknowledgement(Original<Step<Node, Message>> handle, Node s, Copied m) {
        return handle.call(
                s, new Copied(m.from(), m.to(), Math.max(m.index(), s.log().size())));
    }

    @Bug(value = "A late command truncates the log.", method = "merge", model = "primary-backup/truncate-always")
    public static List<Command> staleTruncation(List<Command> log, int index, Command command) {
        return PersistentList.from(log).first(Math.min(index - 1, log.size())).plus(command);
    }

    @Bug(
            value = "A backup keeps its own commands where they conflict with the primary's.",
            method = "merge",
            model = "primary-backup/never-truncate")
    public static List<Command> neverTruncates(
            Original<List<Command>> merge, List<Command> log, int index, Command command) {
        return index <= log.size() ? log : merge.call(log, index, command);
    }

    @Bug(value = "The primary never answers.", method = "settle")
    public static Node silentPrimary(Node s) {
        return s;
    }
}
