package dev.quorate.judge;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Traits;
import java.util.List;
import java.util.Locale;

/**
 * What a cluster must cope with when the random faults have ended; see {@link Recovery}.
 *
 * @param isIdle whether the clients pause for a while
 * @param fault what stays wrong with the minority at first
 * @param minority a {@link NodeSet}; empty if all nodes are healthy at once
 */
record Ending(boolean isIdle, Fault fault, int minority) {
    static final Ending PLAIN = new Ending(false, Fault.DOWN, 0);

    private static final int NODE_SETS = 2 << Traits.MAX_NODES;

    enum Fault {
        DOWN,
        /** It sends, but receives nothing. */
        DEAF,
        /** It receives, but all that it sends is lost. */
        MUTE,
        /** Of the healthy nodes, it has links only to the first. */
        DISTANT;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** A network with views cannot lose messages in these ways. */
        boolean isPossible(Traits traits) {
            return this == DOWN
                    || (traits.has(Traits.Feature.SICK_MINORITY) && traits.delivery() != Traits.Delivery.VIEWS);
        }
    }

    /** The ending that a line {@code heal} names. */
    static Ending of(Scenario.Line line) {
        int kind = line.argument() / NODE_SETS;
        return new Ending(kind % 2 == 1, Fault.values()[kind / 2], line.argument() % NODE_SETS);
    }

    @SuppressWarnings("EnumOrdinal") // The number is never saved.
    Scenario.Line line() {
        return new Scenario.Line(Verb.HEAL, Event.ALL, (2 * fault.ordinal() + (isIdle ? 1 : 0)) * NODE_SETS + minority);
    }

    /** This one without its pause, without its minority, and without both. */
    List<Ending> simpler() {
        return List.of(new Ending(false, fault, minority), new Ending(isIdle, Fault.DOWN, 0), PLAIN);
    }

    /** Whether a message arrives while the fault lasts. */
    boolean carries(Letter letter) {
        boolean isFromSick = NodeSet.has(minority, letter.sender);
        boolean isToSick = NodeSet.has(minority, letter.receiver);
        int firstHealthy = Integer.numberOfTrailingZeros(NodeSet.all(Traits.MAX_NODES) & ~minority);
        return switch (fault) {
            case DOWN -> !isFromSick && !isToSick;
            case DEAF -> !isToSick || letter.sender == letter.receiver;
            case MUTE -> !isFromSick || letter.sender == letter.receiver;
            case DISTANT -> isFromSick == isToSick || letter.sender == firstHealthy || letter.receiver == firstHealthy;
        };
    }

    /** Such as "with {n2} down". */
    String condition() {
        return minority == 0 ? "without faults" : "with " + Entry.names(NodeSet.list(minority)) + " " + fault.word();
    }
}
