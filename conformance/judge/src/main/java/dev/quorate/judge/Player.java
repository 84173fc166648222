package dev.quorate.judge;

import dev.quorate.judge.Scenario.Line;
import dev.quorate.judge.adapter.Traits.Delivery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plays the lines of a scenario in a run.
 *
 * <p>A scenario still plays after lines were removed or the code was changed: if a message does not exist, a similar
 * one is delivered, or the line is skipped.
 */
final class Player {
    private record Name(int from, int to, String text) {}

    private final JudgedRun run;
    private final Map<Name, List<Letter>> byName = new HashMap<>();
    private final Map<Integer, List<Letter>> byOrigin = new HashMap<>();
    private int named;
    private int missing;

    Player(JudgedRun run) {
        this.run = run;
    }

    void play(List<Line> lines) {
        for (Line line : lines) {
            int before = run.letters().size();
            if (line.verb() == Verb.HEAL) {
                Recovery.demand(run, Ending.of(line));

            } else if (line.verb() != Verb.DELIVER) {
                run.execute(line.verb(), line.node(), line.argument());
            } else {
                Optional<Letter> letter = find(line);
                missing += letter.isPresent()
                                && letter.get().text().equals(line.message().text())
                        ? 0
                        : 1;
                letter.ifPresent(run::deliver);
            }
            byOrigin.put(
                    line.place(),
                    List.copyOf(run.letters().subList(before, run.letters().size())));
        }
    }

    /** The number of lines so far whose message did not exist. */
    int missing() {
        return missing;
    }

    /** The messages of the run with this link and this text, oldest first. */
    List<Letter> named(int from, int to, String text) {
        for (; named < run.letters().size(); named++) {
            Letter letter = run.letters().get(named);
            byName.computeIfAbsent(new Name(letter.sender, letter.receiver, letter.text()), name -> new ArrayList<>())
                    .add(letter);
        }
        return byName.getOrDefault(new Name(from, to, text), List.of());
    }

    /** The line that sent a message identifies it best: shrinking changes terms and indexes, but keeps the lines. */
    private Optional<Letter> find(Line line) {
        Scenario.Message meant = line.message();
        List<Letter> waiting = run.inTransit();
        List<Letter> alike = named(line.argument(), line.node(), meant.text());
        List<Letter> exact = alike.isEmpty() ? alike : List.of(alike.get(Math.min(meant.ordinal(), alike.size()) - 1));
        List<Letter> fromOrigin = byOrigin.getOrDefault(meant.sentIn(), List.of());
        String kind = Letter.kindOf(meant.text());
        return Stream.of(
                        exact.stream().filter(fromOrigin::contains),
                        alike.stream().filter(fromOrigin::contains),
                        fromOrigin.stream(),
                        exact.stream(),
                        alike.stream(),
                        waiting.stream().sorted((one, other) -> other.number - one.number))
                .flatMap(letters -> letters)
                .filter(letter -> letter.isOnLink(line.argument(), line.node())
                        && Letter.kindOf(letter.text()).equals(kind))
                .filter(letter -> run.delivery() == Delivery.DATAGRAMS || waiting.contains(letter))
                .findFirst();
    }
}
