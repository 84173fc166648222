package dev.quorate.server.zookeeper;

import dev.quorate.core.Command;
import dev.quorate.server.machine.Executed;
import dev.quorate.server.machine.TreeMachine;
import dev.quorate.server.service.Chores;
import dev.quorate.server.service.ClientProtocol;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.util.List;

/** ZooKeeper's tree, sessions and rules. */
public final class ZooKeeperProtocol implements ClientProtocol<Transaction, Outcome, State> {
    /** One in this many looks of the leader is for unused znodes. */
    private static final int CLEAN = 10;

    @Override
    public TreeMachine machine() {
        return new TreeMachine();
    }

    @Override
    public Command encode(Transaction transaction) {
        return TreeMachine.COMMANDS.write(transaction);
    }

    /** The writes of a session must follow each other. */
    @Override
    public boolean isPremature(Executed<Transaction, Outcome> executed) {
        return executed.answer().answer() instanceof Answer.Ignored && executed.command() instanceof Transaction.Write;
    }

    /** The leader deletes the znodes that were created for a limited time. */
    @Override
    public Chores<Transaction, State> chores() {
        return new Chores<>() {
            private int looks;

            @Override
            public List<Transaction> due(State state, long millis) {
                looks = (looks + 1) % CLEAN;
                return looks != 0
                        ? List.of()
                        : state.unused(millis).stream()
                                .<Transaction>map(path -> new Transaction.DeleteUnused(path, millis))
                                .toList();
            }
        };
    }
}
