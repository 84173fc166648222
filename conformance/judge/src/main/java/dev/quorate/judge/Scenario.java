package dev.quorate.judge;

import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Delivery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The events of a run, in a form that a {@link Player} can play again. */
record Scenario(Setup setup, List<Line> lines) {
    /** In place of a number of a line: the scenario was read from a file, which does not say this. */
    static final int UNKNOWN = -1;

    /**
     * One event.
     *
     * @param place its number in the run that it was taken from, counted from 1; 0 if it was read from a file
     */
    record Line(int place, Verb verb, int node, int argument, Message message) {
        Line(Verb verb, int node, int argument) {
            this(0, verb, node, argument, Message.NONE);
        }

        /** Its verb, or the type of its message. */
        String kind() {
            return verb == Verb.DELIVER ? Letter.kindOf(message.text()) : verb.word();
        }
    }

    /**
     * Names the message that a line delivers.
     *
     * @param ordinal which of the messages with this text on its link it is, from 1
     * @param sentIn the place of the line in which it was sent
     */
    record Message(String text, int ordinal, int sentIn) {
        static final Message NONE = new Message("", 1, UNKNOWN);
    }

    /** The first events of a run, and then perhaps the end of the faults. */
    static Scenario of(JudgedRun run, int count, boolean heals) {
        Map<Letter, Integer> sentIn = new HashMap<>();
        for (JudgedRun.Taken step : run.history()) {
            for (Fact fact : step.seen().facts()) {
                if (fact instanceof Letter letter && step.event() > 0) {
                    sentIn.put(letter, step.event());
                }
            }
        }
        Player names = new Player(run);
        List<Line> lines = new ArrayList<>();
        for (Event event : run.events().subList(0, count)) {
            Letter letter = event.letter();
            Message message = Message.NONE;
            if (letter != null) {
                List<Letter> alike = names.named(letter.sender, letter.receiver, letter.text());
                int ordinal = Collections.binarySearch(alike, letter, Comparator.comparingInt(one -> one.number)) + 1;
                message = new Message(letter.text(), ordinal, sentIn.getOrDefault(letter, UNKNOWN));
            }
            lines.add(new Line(lines.size() + 1, event.verb(), event.node(), event.argument(), message));
        }
        if (heals) {
            lines.add(run.ending().line());
        }
        return new Scenario(run.setup(), lines);
    }

    Scenario with(List<Line> others) {
        return new Scenario(setup, others);
    }

    Scenario with(Ending ending) {
        return with(lines.stream()
                .map(line -> line.verb == Verb.HEAL ? ending.line() : line)
                .toList());
    }

    /** This scenario without the lines that need other features. */
    Scenario within(Traits traits) {
        return with(lines.stream().filter(line -> isPossible(line, traits)).toList());
    }

    boolean has(Verb verb) {
        return lines.stream().anyMatch(line -> line.verb == verb);
    }

    /** The highest number of a command or a read. */
    int lastNumber() {
        return lines.stream()
                .filter(line -> line.verb.argument == Verb.Argument.COMMAND || line.verb.argument == Verb.Argument.READ)
                .mapToInt(Line::argument)
                .max()
                .orElse(0);
    }

    /** Whether an adapter with these traits can play a line. */
    static boolean isPossible(Line line, Traits traits) {
        return switch (line.verb) {
            case PARTITION -> traits.delivery() == Delivery.VIEWS;
            case HEAL -> Ending.of(line).fault().isPossible(traits);
            default -> line.verb.feature().map(traits::has).orElse(true);
        };
    }

    /** Plays the scenario on new nodes. */
    JudgedRun play(Subject subject) {
        return new JudgedRun(subject, setup).play(run -> new Player(run).play(lines));
    }
}
