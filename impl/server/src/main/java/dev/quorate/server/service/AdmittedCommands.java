package dev.quorate.server.service;

import dev.quorate.core.Command;
import dev.quorate.server.replica.Input;
import dev.quorate.server.replica.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The commands that have arrived at the leader and are not applied yet. It hands the replica only as many as that has room
 * for, because a refused command would delay all later writes of its session.
 */
final class AdmittedCommands {
    private static final int MAX_COMMANDS = 10_000;
    private static final long MAX_BYTES = 16 << 20;

    /** After a refusal, nothing is handed over for this many microseconds. */
    private static final long PAUSE = 10_000;

    /** All of them. A command that is sent again meanwhile is not added to the log twice. */
    private final Set<Command> present = new HashSet<>();

    private final Deque<Command> waiting = new ArrayDeque<>();
    private final List<Command> refused = new ArrayList<>();
    private int handedOver;
    private long bytes;
    private long resumeAt = Long.MIN_VALUE;

    void add(Command command) {
        if (present.add(command)) {
            waiting.add(command);
        }
    }

    /** Adds a decision of the leader. Signs of life may wait for it, so it does not wait for the clients' commands. */
    void addFirst(Command decision) {
        if (present.add(decision)) {
            waiting.addFirst(decision);
        }
    }

    /** Hands over the commands for which there is room now, in order. */
    List<Input> handOver(long now) {
        List<Input> next = new ArrayList<>();
        if (!refused.isEmpty()) {
            for (int i = refused.size() - 1; i >= 0; i--) {
                waiting.addFirst(refused.get(i));
            }
            refused.clear();
            resumeAt = now + PAUSE;
        }
        while (next(now) <= now) {
            Command command = waiting.poll();
            handedOver++;
            bytes += command.name().length();
            next.add(new Input.Submit(command, reply -> answered(command, reply)));
        }
        return next;
    }

    private void answered(Command command, Reply reply) {
        handedOver--;
        bytes -= command.name().length();
        if (reply instanceof Reply.Applied || reply instanceof Reply.Unknown) {
            present.remove(command);
        } else {
            refused.add(command);
        }
    }

    /** When more commands can be handed over. */
    long next(long now) {
        if (!refused.isEmpty()) {
            return now;
        }
        return waiting.isEmpty() || handedOver >= MAX_COMMANDS || bytes >= MAX_BYTES
                ? Long.MAX_VALUE
                : Math.max(now, resumeAt);
    }

    /** Another server leads now. The servers that have sent the commands send them there. */
    void clear() {
        present.clear();
        waiting.clear();
        refused.clear();
    }
}
