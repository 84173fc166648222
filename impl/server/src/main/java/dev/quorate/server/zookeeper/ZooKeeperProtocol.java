package dev.quorate.server.zookeeper;

import dev.quorate.core.Command;
import dev.quorate.server.ensemble.ClientProtocol;
import dev.quorate.server.ensemble.LeaderDuties;
import dev.quorate.server.machine.Executed;
import dev.quorate.server.machine.TreeMachine;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.util.function.LongSupplier;

/** ZooKeeper's tree, sessions and rules. */
public final class ZooKeeperProtocol implements ClientProtocol<Transaction, Outcome, State> {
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

    @Override
    public LeaderDuties<Transaction, Outcome, State> duties(LongSupplier random) {
        return new SessionDuties();
    }
}
