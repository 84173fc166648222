package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.replication.abd.Abd;
import dev.quorate.replication.abd.Message;
import dev.quorate.replication.abd.Message.Ack;
import dev.quorate.replication.abd.Message.Propagate;
import dev.quorate.replication.abd.Node;
import dev.quorate.replication.abd.Phase;
import dev.quorate.replication.abd.Version;
import java.util.Optional;
import java.util.Set;

/** Bugs of ABD. */
@Planted(in = Abd.class, spec = "abd", simulate = "5 chaos stragglers=0.3 clients=8 think=10 crash-every=50")
public final class AbdBugs {
    private AbdBugs() {}

    @Bug(
            value = "A read returns a value that a quorum may not have, so a later read can miss it.",
            method = "proceed",
            model = "abd/no-write-back")
    public static Node noWriteBack(Original<Node> proceed, NodeId n, Node s, Version latest) {
        return s.request().isPresent()
                ? proceed.call(n, s, latest)
                : s.withLatest(latest).inPhase(Phase.DONE);
    }

    @Bug(value = "A read returns what its own node stores.", method = "end")
    public static Node ownCopy(Node s) {
        return s.inPhase(Phase.DONE).withLatest(s.stored());
    }

    @Bug(value = "A write reuses the timestamp of the version that it replaces.", method = "written")
    public static Version reusedTimestamp(NodeId n, Version latest, Command value) {
        return new Version(latest.timestamp(), Optional.of(value));
    }

    @Bug(
            value = "Timestamps do not name the writer, so two writes can have the same one.",
            method = "written",
            model = "abd/shared-timestamps")
    public static Version sharedTimestamps(Original<Version> written, NodeId n, Version latest, Command value) {
        return written.call(new NodeId("n1"), latest, value);
    }

    @Bug(value = "A writer ignores the timestamps that others report.", method = "proceed", model = "abd/blind-write")
    public static Node blindWrite(Original<Node> proceed, NodeId n, Node s, Version latest) {
        return proceed.call(n, s, s.request().isPresent() ? s.stored() : latest);
    }

    @Bug(
            value = "A writer does not store its version first, and reuses the timestamp after a restart.",
            method = "proceed",
            model = "abd/store-later")
    public static Node storesLater(Original<Node> proceed, NodeId n, Node s, Version latest) {
        return proceed.call(n, s, latest).withStored(s.stored());
    }

    @Bug(
            value = "A restarted node forgets the version that it stores.",
            method = "durable",
            model = "abd/forget-stored")
    public static Node forgottenVersion(Original<Node> durable, Node s) {
        return durable.call(s).withStored(Version.NONE);
    }

    @Bug(
            value = "A restarted node uses the numbers of earlier operations again.",
            method = "durable",
            model = "abd/forget-operation")
    public static Node reusedOperation(Node s) {
        return new Node(s.stored(), 0, Phase.IDLE, Optional.empty(), Version.NONE, Set.of());
    }

    @Bug(
            value = "A node replaces its version by an older one.",
            method = "handlePropagate",
            seen = "HarperFast/harper#1170 updates arrive out of order, and the older one stays")
    public static Step<Node, Message> olderVersion(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Propagate m) {
        return new Step<>(s.withStored(m.version()), handle.call(n, s, m).messages());
    }

    @Bug(value = "The last version that is reported wins, not the latest.", method = "later", model = "abd/take-any")
    public static Version lastReportWins(Version a, Version b) {
        return b;
    }

    @Bug(value = "An answer to an earlier operation counts.", method = "isAwaited", model = "abd/any-answer")
    public static boolean lateAnswer(Node s, Message m, Phase phase) {
        return s.phase() == phase;
    }

    @Bug(value = "One node is a quorum.", method = "isQuorum")
    public static boolean oneIsEnough(Set<NodeId> members) {
        return !members.isEmpty();
    }

    @Bug(value = "Nodes ignore acknowledgements.", method = "handleAck")
    public static Step<Node, Message> deafNode(Node s, Ack m) {
        return Step.to(s);
    }
}
