package dev.quorate.checker.model;

import java.util.Collection;
import java.util.Comparator;

/** Finds the name that a user probably meant. */
public final class Similar {
    private Similar() {}

    /** A question to append to a message, such as {@code  (did you mean "Node"?)}; empty if no name is similar. */
    public static String to(String name, Collection<String> names) {
        return names.stream()
                // All names of one letter differ in only one letter.
                .filter(other -> distance(name, other) <= (name.length() == 1 ? 0 : Math.max(1, name.length() / 3)))
                .min(Comparator.<String>comparingInt(other -> distance(name, other))
                        .thenComparing(Comparator.naturalOrder()))
                .map(other -> " (did you mean \"" + other + "\"?)")
                .orElse("");
    }

    /** The number of letters to insert, remove or replace (Levenshtein distance), ignoring case. */
    public static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                boolean same = Character.toLowerCase(one.charAt(i - 1)) == Character.toLowerCase(other.charAt(j - 1));
                int replaced = diagonal + (same ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[other.length()];
    }
}
