package dev.quorate.checker.check;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.checker.verdict.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells how a search has ended in a violation or an error.
 *
 * @param isListed whether the reader sees the whole counterexample, too
 */
record Story(Model model, TlcResult result, boolean isListed) {
    Failure tell() {
        List<Map<String, Value>> states = result.trace();
        String rest = (model.expectation().violates().isEmpty() ? "" : ", expected " + model.expectation())
                + (states.isEmpty()
                        ? ""
                        : states.size() == 2 ? ", after 1 step" : ", after %,d steps".formatted(states.size() - 1));
        Failure failure = result.verdict() == Verdict.ERROR
                ? Failure.error("cannot evaluate the spec" + rest)
                : Failure.of(result.property().orElse("nothing") + rest);
        boolean isProperty = result.property()
                .filter(name -> !List.of("assertion", "assumption").contains(name))
                .isPresent();
        result.details().places().forEach(place -> failure.at(place.toString(), place.text()));
        // The first line about a property says no more than its name, unless it has several.
        String[] message = result.message().split("\n", 2);
        long named = Stream.of(message[0].split("\\W+"))
                .filter(model.configuration().properties()::contains)
                .count();
        if (!isProperty || named > 1) {
            failure.quote(result.message());
        } else if (message.length > 1) {
            failure.quote(message[1]);
        }
        if (!states.isEmpty() && !isListed) {
            if (isProperty) {
                lastStep(failure);
            } else {
                failure.after(steps(1, states.size())).variables(states.getLast());
            }
        }
        result.loop().ifPresent(start -> loop(start, failure));
        return failure;
    }

    private void lastStep(Failure failure) {
        List<Map<String, Value>> states = result.trace();
        Map<String, Value> after = states.getLast();
        Map<String, Value> before = states.get(Math.max(0, states.size() - 2));
        Value event = after.get(Trace.EVENT);
        if (event != null) {
            failure.event(event).state(Failure.state(event, before, states.get(0)));
        }
        if (states.size() == 1) {
            failure.variables(after);
        }
        List<String> changes = new ArrayList<>();
        after.forEach((name, value) -> {
            if (!name.equals(Trace.EVENT) && before.containsKey(name)) {
                changes.addAll(Differences.between(name, before.get(name), value, "before", "after"));
            }
        });
        failure.differs(changes);
    }

    private void loop(int start, Failure failure) {
        int size = result.trace().size();
        if (start == size - 1) {
            failure.loop("stuttering: the last state stays for ever");
        } else {
            failure.loop("back to the state after step %,d, and for ever: %s"
                    .formatted(start, String.join("; ", steps(start + 1, size + 1))));
        }
        if (model.configuration().mergesStates()) {
            failure.because(
                    List.of("with a VIEW or a SYMMETRY, the loop may only seem to close; confirm it without them"));
        }
    }

    /** The names of some steps. The step after the last state closes the loop. */
    private List<String> steps(int from, int to) {
        return IntStream.range(from, to).mapToObj(this::step).toList();
    }

    private String step(int i) {
        List<String> actions = result.details().actions();
        Value event = i < result.trace().size() ? result.trace().get(i).get(Trace.EVENT) : null;
        if (event != null) {
            return Words.event(event);
        }
        return i < actions.size() ? actions.get(i) : "the step back";
    }
}
