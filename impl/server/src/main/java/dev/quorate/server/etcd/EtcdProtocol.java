package dev.quorate.server.etcd;

import dev.quorate.core.Command;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.machine.EtcdMachine;
import dev.quorate.server.machine.Executed;
import dev.quorate.server.service.Chores;
import dev.quorate.server.service.ClientProtocol;

/** etcd's keys, leases and rules. */
public final class EtcdProtocol implements ClientProtocol<Submission, Answer, State> {
    private final long quota;

    /** @param quota maximum size of the state in bytes */
    public EtcdProtocol(long quota) {
        this.quota = quota;
    }

    @Override
    public EtcdMachine machine() {
        return new EtcdMachine();
    }

    @Override
    public Command encode(Submission submission) {
        return EtcdMachine.COMMANDS.write(submission);
    }

    /** The requests of a server are numbered, and must follow each other. */
    @Override
    public boolean isPremature(Executed<Submission, Answer> executed) {
        return executed.answer() instanceof Answer.Ignored;
    }

    @Override
    public Chores<Submission, State> chores() {
        return new HistoryLimit(quota);
    }
}
