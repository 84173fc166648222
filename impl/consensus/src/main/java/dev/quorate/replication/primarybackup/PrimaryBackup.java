package dev.quorate.replication.primarybackup;

import static dev.quorate.core.Sets.difference;
import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.replication.primarybackup.Message.Copied;
import dev.quorate.replication.primarybackup.Message.Copy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Synchronous primary-backup replication: one node orders all commands, and acknowledges a command once every backup
 * has it. It is only as safe as the failure detector behind {@code TakeOver} and {@code Exclude}: acknowledged commands
 * can be lost if a running node is mistaken for a dead one.
 *
 * <p>Read it beside {@code specs/replication/PrimaryBackup.tla}: actions and helpers have the same names as in the
 * spec, in the same order. In each method, {@code n} is the node and {@code s} is its state.
 *
 * <p>Sources: P. Alsberg and J. Day, "A Principle for Resilient Sharing of Distributed Resources" (ICSE 1976); N.
 * Budhiraja, K. Marzullo, F. Schneider, S. Toueg, "The Primary-Backup Approach" (in S. Mullender, Distributed Systems,
 * 1993, chapter 8; § refers to its sections). The spec's header lists the differences from them.
 */
public final class PrimaryBackup implements Protocol<Node, Event, Message> {
    private final List<NodeId> line;

    /** A cluster of these nodes. They take over from each other in the order of their names, the line of succession. */
    public PrimaryBackup(Set<NodeId> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("there is no node");
        }
        line = List.copyOf(new TreeSet<>(nodes));
    }

    @Override
    public Node initial(NodeId node) {
        return initialNode(true);
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.ClientRequest request -> clientRequest(n, s, request.command());
            case Event.SendCopy _ -> sendCopy(n, s);
            case Event.TakeOver _ -> takeOver(n, s);
            case Event.Exclude exclude -> exclude(n, s, exclude.backup());
            case Event.Stop _ -> stop();
            case Event.Restart _ -> restart(n, s);
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    /** Whether p comes before q in the line of succession. */
    private boolean isEarlier(NodeId p, NodeId q) {
        return line.indexOf(p) < line.indexOf(q);
    }

    /** The nodes to which n copies its log when it is the primary. */
    private Set<NodeId> backups(NodeId n, Node s) {
        return difference(line.subList(line.indexOf(n) + 1, line.size()), s.excluded());
    }

    /** Whether n believes that it is the primary. */
    private static boolean isPrimary(NodeId n, Node s) {
        return s.up() && s.primary().equals(n);
    }

    /** The state after a restart. On disk are the primary, the log and the excluded backups. */
    private static Node durable(Node s) {
        return s.withAwaited(Set.of()).withAcked(0);
    }

    /** A primary that is waiting for no backup has acknowledged its whole log. */
    private static Node settle(Node s) {
        return s.awaited().isEmpty() ? s.withAcked(s.log().size()) : s;
    }

    /** A primary waits until all backups have its last command. If its log is empty, there is nothing to wait for. */
    private Node await(NodeId n, Node s) {
        return settle(s.withAwaited(s.log().isEmpty() ? Set.of() : backups(n, s)));
    }

    /**
     * A backup's log after it has received a command. If the command is there already, the log does not change.
     * Otherwise the command replaces everything from {@code index} on, which came from an earlier primary.
     */
    private static List<Command> merge(List<Command> log, int index, Command command) {
        if (index <= log.size() && log.get(index - 1).equals(command)) {
            return log;
        }
        return PersistentList.from(log).first(Math.min(index - 1, log.size())).plus(command);
    }

    private Node initialNode(boolean up) {
        return new Node(up, line.get(0), List.of(), Set.of(), Set.of(), 0);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /** A client sends a command to the primary, which appends it to its log (§8.2). */
    private Step<Node, Message> clientRequest(NodeId n, Node s, Command c) {
        if (!isPrimary(n, s) || !s.awaited().isEmpty()) {
            return Step.to(s);
        }
        return Step.to(await(n, s.withLog(PersistentList.from(s.log()).plus(c))));
    }

    /** The primary sends its last command to the backups, for the first time or again. */
    private Step<Node, Message> sendCopy(NodeId n, Node s) {
        if (!isPrimary(n, s) || s.awaited().isEmpty()) {
            return Step.to(s);
        }
        int last = s.log().size();
        return Step.sending(s, new Copy(n, backups(n, s), last, s.log().get(last - 1)));
    }

    /** The failure detector reports that all nodes before n are down for good, so n becomes the primary. */
    private Step<Node, Message> takeOver(NodeId n, Node s) {
        if (!s.up() || s.primary().equals(n)) {
            return Step.to(s);
        }
        return Step.to(await(n, s.withPrimary(n)));
    }

    /** The failure detector reports that p is down for good, so primary n no longer waits for it. */
    private Step<Node, Message> exclude(NodeId n, Node s, NodeId p) {
        if (!isPrimary(n, s) || !backups(n, s).contains(p)) {
            return Step.to(s);
        }
        return Step.to(settle(s.withExcluded(plus(s.excluded(), p)).withAwaited(minus(s.awaited(), p))));
    }

    /** The node stops for good, and its state is lost. */
    private Step<Node, Message> stop() {
        return Step.to(initialNode(false));
    }

    /** Node n restarts with what it has on disk. A primary asks again which backups have its last command. */
    private Step<Node, Message> restart(NodeId n, Node s) {
        Node t = durable(s);
        return Step.to(t.primary().equals(n) ? await(n, t) : t);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /**
     * A backup stores and acknowledges a command. It ignores a command from an earlier primary, and one that would
     * leave a gap in its log.
     */
    private Step<Node, Message> handleCopy(NodeId n, Node s, Copy m) {
        if (isEarlier(m.from(), s.primary()) || m.index() > s.log().size() + 1) {
            return Step.to(s);
        }
        return Step.sending(
                s.withPrimary(m.from()).withLog(merge(s.log(), m.index(), m.command())),
                new Copied(n, Set.of(m.from()), m.index()));
    }

    /** The primary learns that a backup has its last command. */
    private static Step<Node, Message> handleCopied(Node s, Copied m) {
        return m.index() == s.log().size() ? Step.to(settle(s.withAwaited(minus(s.awaited(), m.from())))) : Step.to(s);
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        if (!s.up()) {
            return Step.to(s);
        } else if (m instanceof Copy copy) {
            return handleCopy(n, s, copy);
        } else {
            return handleCopied(s, (Copied) m);
        }
    }
}
