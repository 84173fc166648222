package dev.quorate.judge;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Traits.Delivery;
import dev.quorate.judge.adapter.Traits.Feature;
import dev.quorate.judge.rules.Breach;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.Config;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The end of a run: no more faults, all nodes tick in turn, and all messages arrive in order. */
final class Recovery {
    /** Time for 40 of the longest election timeouts that an adapter should have. */
    static final int TICKS = 400;

    /** The messages in this many last ticks of a stall tell one kind of stall from another. */
    private static final int LAST_TICKS = 12;

    /** Some nodes answer every message at once, for ever. They must not keep the others from ticking. */
    private static final int MAX_DELIVERIES = 100;

    /** With more messages in transit, they multiply faster than they arrive, and waiting only fills the memory. */
    private static final int STORM = 3_000;

    private final JudgedRun run;
    private final Referee referee;

    /** Commands and reads with higher numbers are new. */
    private final int old;

    private final int rounds;
    private int running;
    private int firstOfLastLetters;

    private Recovery(JudgedRun run, int rounds) {
        this.run = run;
        this.rounds = rounds;
        referee = run.referee();
        old = run.lastNumber();
        running = NodeSet.all(run.setup().nodes());
    }

    /** Ends the faults, and notes a breach if the cluster does not recover. */
    static void demand(JudgedRun run) {
        Recovery recovery = new Recovery(run, run.subject().recoveryTicks());
        recovery.play()
                .filter(stall -> run.referee().isMonitoring())
                .ifPresent(stall -> run.referee().note(stall, recovery.lastMessages()));
    }

    /** Ends the faults for a short while, so that differences between the nodes show. */
    static void allow(JudgedRun run) {
        new Recovery(run, TICKS / 16).play();
    }

    private Optional<Breach> play() {
        run.heals();
        if (run.delivery() == Delivery.VIEWS) {
            run.execute(Verb.PARTITION, Event.ALL, 0);
        } else {
            run.lose(letter -> true);
        }
        // A scenario must say "tick *" if it has leases, or shrinking could pull the clocks apart.
        boolean together = run.events().stream().anyMatch(event -> event.verb() == Verb.LEASE_READ);
        for (int round = 0; round < rounds && stall().isPresent(); round++) {
            if (run.inTransit().size() > STORM) {
                return Optional.of(CommonRule.PROGRESS.broken(
                        "without faults, messages multiply until more than %d are in transit", STORM));
            }
            if (round == rounds / 2) {
                stopRemovedNodes();
            }
            if (running != NodeSet.all(run.setup().nodes()) && run.delivery() != Delivery.VIEWS) {
                run.lose(letter -> !NodeSet.has(running, letter.sender) || !NodeSet.has(running, letter.receiver));
            }
            if (round == 0 || round == rounds - LAST_TICKS) {
                firstOfLastLetters = run.letters().size();
            }
            for (int node : together ? List.of(Event.ALL) : NodeSet.list(running)) {
                run.execute(Verb.TICK, node, 0);
                deliverAmong(run, running);
            }
            // A leader may stay silent until it gets a command, so the others are asked now and then.
            for (int node : round % 8 == 7 ? NodeSet.list(running) : List.of(referee.leader())) {
                ask(node, round);
            }
        }
        return stall();
    }

    private String lastMessages() {
        List<String> kinds = run
                .letters()
                .subList(firstOfLastLetters, run.letters().size())
                .stream()
                .map(letter -> Letter.kindOf(letter.text()))
                .distinct()
                .sorted()
                .toList();
        return kinds.isEmpty() ? "silence" : String.join(", ", kinds);
    }

    /** Removed nodes may disturb the others for ever, so an operator shuts them down (thesis, section 4.2.3). */
    private void stopRemovedNodes() {
        List<Config> all = referee.monitor().configs();
        running = NodeSet.of(referee.monitor().config().members())
                | NodeSet.of(all.get(all.size() - 1).members());
    }

    private void ask(int node, int round) {
        if (round % 2 == 1 && NodeSet.has(running, node)) {
            // Commands go on, because a leader may need one of its own term before it answers reads.
            run.request(Verb.PROPOSE, node);
            if (newCommand().isPresent() && lacksRead()) {
                run.request(Verb.READ, node);
            }
            deliverAmong(run, running);
        }
    }

    /** Delivers the messages between some nodes, oldest first, and those that follow from them. */
    static void deliverAmong(JudgedRun run, int nodes) {
        for (int count = 0; count < MAX_DELIVERIES; count++) {
            Optional<Letter> next = run.inTransit().stream()
                    .filter(letter -> NodeSet.has(nodes, letter.receiver) && NodeSet.has(nodes, letter.sender))
                    .findFirst();
            if (next.isEmpty()) {
                return;
            }
            run.deliver(next.get());
        }
    }

    /** The index of the first command that was proposed after the faults, and is applied. */
    private Optional<Long> newCommand() {
        return referee.applied().entrySet().stream()
                .filter(applied -> Integer.parseInt(applied.getValue().substring(1)) > old)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private boolean lacksRead() {
        return run.traits().has(Feature.READS) && referee.lastAnswered() <= old;
    }

    /** What is still missing. */
    private Optional<Breach> stall() {
        Optional<Long> index = newCommand();
        if (index.isEmpty()) {
            return Optional.of(CommonRule.PROGRESS.broken(
                    "after %d ticks without faults, no node has applied a new command", rounds));
        }
        List<Integer> behind = referee.monitor().config().voters().stream()
                .filter(node -> referee.position(node) < index.get())
                .toList();
        if (!behind.isEmpty()) {
            return Optional.of(CommonRule.PROGRESS.broken(
                    "after %d ticks without faults, %s have not caught up", rounds, Entry.names(behind)));
        }
        return lacksRead()
                ? Optional.of(CommonRule.PROGRESS.broken("after %d ticks without faults, no read was answered", rounds))
                : Optional.empty();
    }
}
