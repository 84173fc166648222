package dev.quorate.server.storage;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of the files in a data folder. */
final class FileNames {
    static final String LOCK = "lock";
    static final String IDENTITY = "identity";
    static final String MEMBERS = "members";
    static final String BOOKMARK = "applied";

    private static final String SEGMENT = "log-";
    private static final String CHECKPOINT = "checkpoint-";
    private static final String ASIDE = ".tmp";
    private static final Pattern NUMBERED = Pattern.compile("(log-|checkpoint-)([0-9]{19})");
    private static final Pattern LEFT_OVER =
            Pattern.compile("(log-[0-9]{19}|checkpoint-[0-9]{19}|identity|members|applied)\\.tmp");

    /** Created by the file system itself, if the data folder is its root. */
    private static final String LOST_AND_FOUND = "lost+found";

    private FileNames() {}

    /** The name of the segment that starts with this record. */
    static String segment(long first) {
        return numbered(SEGMENT, first);
    }

    /** The name of the checkpoint that covers this many records. */
    static String checkpoint(long position) {
        return numbered(CHECKPOINT, position);
    }

    /** The temporary name of a file, until it is complete. */
    static String aside(String name) {
        return name + ASIDE;
    }

    private static String numbered(String prefix, long number) {
        return String.format(Locale.ROOT, "%s%019d", prefix, number);
    }

    /** Selects the segments among these names. Returns the numbers of their first records, sorted. */
    static List<Long> segments(List<String> names) {
        return numbers(names, SEGMENT);
    }

    /** Selects the checkpoints among these names. Returns how many records each covers, sorted. */
    static List<Long> checkpoints(List<String> names) {
        return numbers(names, CHECKPOINT);
    }

    /** Selects the incomplete files that an ended process has left behind. */
    static List<String> leftOver(List<String> names) {
        return names.stream().filter(name -> LEFT_OVER.matcher(name).matches()).toList();
    }

    /** Whether a folder may contain this file before it is a complete data folder. */
    static boolean mayBeInANewFolder(String name) {
        return name.equals(LOCK)
                || name.equals(LOST_AND_FOUND)
                || name.equals(segment(1))
                || LEFT_OVER.matcher(name).matches();
    }

    private static List<Long> numbers(List<String> names, String prefix) {
        return names.stream()
                .map(NUMBERED::matcher)
                .filter(Matcher::matches)
                .filter(name -> name.group(1).equals(prefix))
                .map(name -> new BigInteger(name.group(2)))
                .filter(number -> number.bitLength() < Long.SIZE)
                .map(BigInteger::longValue)
                .sorted()
                .toList();
    }
}
