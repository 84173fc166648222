package dev.quorate.toolkit.driver;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Two-phase commit as a Java team might write it: mutable objects that send messages to each other. */
class TwoPhase {
    record Constants(Set<String> Manager) {}

    record State(Map<String, Phase> managers, Phase coordinator, Set<String> votes, Set<Message> sent) {}

    enum Phase {
        WAITING,
        WORKING,
        PREPARED,
        COMMITTED,
        ABORTED
    }

    sealed interface Message {
        record Vote(String manager) implements Message {}

        record Commit() implements Message {}

        record Abort() implements Message {}
    }

    final Map<String, Phase> managers = new HashMap<>();
    final Set<String> votes = new HashSet<>();
    final Set<Message> network = new HashSet<>();
    Phase coordinator = Phase.WAITING;

    TwoPhase(Constants constants) {
        constants.Manager().forEach(manager -> managers.put(manager, Phase.WORKING));
    }

    void vote(String manager) {
        if (managers.get(manager) == Phase.WORKING) {
            managers.put(manager, Phase.PREPARED);
            network.add(new Message.Vote(manager));
        }
    }

    void giveUp(String manager) {
        managers.computeIfPresent(manager, (name, phase) -> phase == Phase.WORKING ? Phase.ABORTED : phase);
    }

    void countVote(Message message) {
        if (message instanceof Message.Vote vote && coordinator == Phase.WAITING) {
            votes.add(vote.manager());
        }
    }

    void commit() {
        if (coordinator == Phase.WAITING && votes.equals(managers.keySet())) {
            coordinator = Phase.COMMITTED;
            network.add(new Message.Commit());
        }
    }

    void abort() {
        if (coordinator != Phase.WAITING) {
            throw new IllegalStateException("already decided");
        }
        coordinator = Phase.ABORTED;
        network.add(new Message.Abort());
    }

    void obey(String manager, Message message) {
        if (managers.get(manager) == Phase.PREPARED && !(message instanceof Message.Vote)) {
            managers.put(manager, message instanceof Message.Commit ? Phase.COMMITTED : Phase.ABORTED);
        }
    }

    State state() {
        return new State(managers, coordinator, votes, network);
    }
}
