package dev.quorate.conformance.judge;

import dev.quorate.conformance.judge.adapter.Traits;
import dev.quorate.conformance.judge.adapter.Traits.Delivery;
import dev.quorate.conformance.judge.rules.Rules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The events of a run, in a form that can be played again.
 *
 * <p>A scenario still plays after lines were removed or the code was changed: if a message does not exist, a similar
 * one is delivered, or the line is skipped.
 */
record Scenario(Rules rules, Setup setup, List<Line> lines) {
    /**
     * One event.
     *
     * @param message the text of the message that arrives; otherwise empty
     * @param ordinal which of the messages with this text on this link it is, from 1
     */
    record Line(Verb verb, int node, int argument, String message, int ordinal) {
        Line(Verb verb, int node, int argument) {
            this(verb, node, argument, "", 1);
        }
    }

    /** The letters of a run, by their links and their texts. */
    private static final class Index {
        private record Name(int from, int to, String text) {}

        private final JudgedRun run;
        private final Map<Name, List<Letter>> byName = new HashMap<>();
        private int known;

        Index(JudgedRun run) {
            this.run = run;
        }

        List<Letter> named(int from, int to, String text) {
            for (; known < run.letters().size(); known++) {
                Letter letter = run.letters().get(known);
                byName.computeIfAbsent(
                                new Name(letter.sender, letter.receiver, letter.text()), name -> new ArrayList<>())
                        .add(letter);
            }
            return byName.getOrDefault(new Name(from, to, text), List.of());
        }
    }

    /** The first events of a run, and then perhaps the end of the faults. */
    static Scenario of(JudgedRun run, int count, boolean heals) {
        Index index = new Index(run);
        List<Line> lines = new ArrayList<>();
        for (Event event : run.events().subList(0, count)) {
            Letter letter = event.letter();
            String text = letter == null ? "" : letter.text();
            int ordinal = letter == null
                    ? 1
                    : index.named(letter.sender, letter.receiver, text).indexOf(letter) + 1;
            lines.add(new Line(event.verb(), event.node(), event.argument(), text, ordinal));
        }
        if (heals) {
            lines.add(new Line(Verb.HEAL, Event.ALL, 0));
        }
        return new Scenario(run.subject().rules(), run.setup(), lines);
    }

    Scenario with(List<Line> others) {
        return new Scenario(rules, setup, others);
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
        return line.verb == Verb.PARTITION
                ? traits.delivery() == Delivery.VIEWS
                : line.verb.feature().map(traits::has).orElse(true);
    }

    /** Plays the scenario on new nodes. */
    JudgedRun play(Subject subject) {
        return new JudgedRun(subject, setup).play(run -> play(lines, run));
    }

    /** Continues a run with some lines, and returns how many of them name a message that does not exist. */
    static int play(List<Line> lines, JudgedRun run) {
        Index index = new Index(run);
        int missing = 0;
        for (Line line : lines) {
            if (line.verb == Verb.HEAL) {
                Recovery.demand(run);
            } else if (line.verb != Verb.DELIVER) {
                run.execute(line.verb, line.node, line.argument);
            } else {
                Optional<Letter> letter = find(line, index, run);
                missing += letter.filter(found -> found.text().equals(line.message))
                                .isEmpty()
                        ? 1
                        : 0;
                letter.ifPresent(run::deliver);
            }
        }
        return missing;
    }

    private static Optional<Letter> find(Line line, Index index, JudgedRun run) {
        List<Letter> waiting = run.inTransit();
        waiting.removeIf(letter -> !letter.isOnLink(line.argument, line.node));
        List<Letter> named = index.named(line.argument, line.node, line.message);
        if (!named.isEmpty()) {
            Letter meant = named.get(Math.min(line.ordinal, named.size()) - 1);
            if (run.delivery() == Delivery.DATAGRAMS || waiting.contains(meant)) {
                return Optional.of(meant);
            }
        }
        String kind = Letter.kindOf(line.message);
        return waiting.stream()
                .filter(named::contains)
                .findFirst()
                .or(() -> waiting.stream()
                        .filter(letter -> Letter.kindOf(letter.text()).equals(kind))
                        .findFirst());
    }
}
