package dev.quorate.harness.scenario;

import dev.quorate.checker.model.BadInputException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds what a person means by a short name. {@code term} means {@code currentTerm} if no other name contains this word,
 * and {@code append-entries} means {@code SendAppendEntries}.
 */
final class Names {
    private Names() {}

    /**
     * The full name for a short one; empty if no name fits.
     *
     * @throws BadInputException if it may stand for several names
     */
    static Optional<String> find(String text, Collection<String> names) {
        List<String> given = words(text);
        List<String> matching = new ArrayList<>();
        for (String name : names) {
            List<String> words = words(name);
            if (String.join("", words).equals(String.join("", given))) {
                return Optional.of(name);
            } else if (!given.isEmpty() && Collections.indexOfSubList(words, given) >= 0) {
                matching.add(name);
            }
        }
        // A field of the node itself comes before the field of a part.
        int depth = matching.stream().mapToInt(Names::depth).min().orElse(0);
        matching.removeIf(name -> depth(name) > depth);
        if (matching.size() > 1) {
            throw new BadInputException('"' + text + "\" may mean " + String.join(" or ", matching));
        }
        return matching.stream().findFirst();
    }

    private static int depth(String name) {
        return name.split("\\.").length;
    }

    /** A Java name as a person writes it in a scenario: {@code SendAppendEntries} is {@code send-append-entries}. */
    static String written(String name) {
        return words(name).stream().collect(Collectors.joining("-"));
    }

    private static List<String> words(String name) {
        return Arrays.stream(name.split("[-_.]|(?<=[a-z0-9])(?=[A-Z])"))
                .filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }
}
