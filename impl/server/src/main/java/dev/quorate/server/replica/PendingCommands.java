package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.server.turns.Input;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The commands that have arrived at a leader and are not applied yet. They wait here, in order, until the log has room.
 * None is refused, because that would delay all later writes of its session; the front ends limit how many there are.
 *
 * <p>Nobody is told when a command is forgotten. The server of its client sends it again until it has applied it.
 */
final class PendingCommands {
    /**
     * How many urgent commands may overtake another one. Suppose that all did. While leases keep ending, they would fill the
     * window of Multi-Paxos, and no client could write.
     */
    private static final int MAX_OVERTAKING = 4;

    private final int maxLogged;
    private final long maxBytes;

    /** All of them. A command that is sent again meanwhile is not added to the log twice. */
    private final Set<Command> all = new HashSet<>();

    private final Deque<Command> waiting = new ArrayDeque<>();
    private final Set<Command> hurrying = new LinkedHashSet<>();
    private final Deque<Command> foremost = new ArrayDeque<>();
    private final Set<Command> logged = new HashSet<>();
    private long loggedBytes;

    /** How many have overtaken the first waiting command. */
    private int overtaking;

    /** The limits are for the commands in the log. These also wait to be sent to the other replicas. */
    PendingCommands(int maxLogged, long maxBytes) {
        this.maxLogged = maxLogged;
        this.maxBytes = maxBytes;
    }

    void add(Command command, Input.Priority priority) {
        if (priority == Input.Priority.AWAITED ? !hurrying.remove(command) : !all.add(command)) {
            return;
        }
        switch (priority) {
            case NORMAL -> waiting.addLast(command);
            case URGENT -> hurrying.add(command);
            case FIRST -> foremost.addFirst(command);
            case AWAITED -> foremost.addLast(command);
        }
    }

    /** Whether a command waits, and the limits allow another one in the log. */
    boolean hasNext() {
        return !queue().isEmpty() && logged.size() < maxLogged && loggedBytes < maxBytes;
    }

    Command next() {
        return queue().iterator().next();
    }

    void letMoreOvertake() {
        overtaking = 0;
    }

    /** Whether the {@link #next} command is an urgent one. */
    boolean hurries() {
        return !urgent().isEmpty() && overtaking < MAX_OVERTAKING;
    }

    private Collection<Command> urgent() {
        return foremost.isEmpty() ? hurrying : foremost;
    }

    private Collection<Command> queue() {
        return hurries() ? urgent() : waiting;
    }

    /** The {@link #next} command is in the log now. */
    void logged() {
        boolean overtakes = hurries() && !waiting.isEmpty();
        Command command = next();
        queue().remove(command);
        overtaking = overtakes ? overtaking + 1 : 0;
        logged.add(command);
        loggedBytes += command.name().length();
    }

    void applied(Command command) {
        if (logged.remove(command)) {
            all.remove(command);
            loggedBytes -= command.name().length();
        }
    }

    /** The commands in the log may never be committed. If they are sent again, they must be added again. */
    void forgetLogged() {
        logged.forEach(all::remove);
        logged.clear();
        loggedBytes = 0;
    }

    /** Another server leads, and receives the waiting commands from their senders. */
    void forgetWaiting() {
        waiting.forEach(all::remove);
        waiting.clear();
        overtaking = 0;
    }

    /**
     * Decisions are for one term. Suppose that they stayed, and the same server led again. Its takeover would void them,
     * and no lease could end until all of them had passed through the log.
     */
    void forgetUrgent() {
        hurrying.forEach(all::remove);
        hurrying.clear();
        foremost.forEach(all::remove);
        foremost.clear();
    }
}
