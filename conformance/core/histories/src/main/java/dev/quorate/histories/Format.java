package dev.quorate.histories;

/** The file format of a history. */
public enum Format {
    /** Jepsen's EDN: one map per event, either one after the other or in one vector. */
    EDN,
    /** Jepsen's log: lines that report an event, mixed with other log lines. */
    LOG,
    /** JSON: one object per event, either one in each line or all in one array. */
    JSON;

    /** Detects the format from the first characters, which must not all be blank. */
    static Format of(String beginning) {
        String text = beginning.stripLeading();
        // A list of events has the format of its first event.
        String event = text.startsWith("[") ? text.substring(1).stripLeading() : text;
        if (event.startsWith("{")) {
            String inside = event.substring(1).stripLeading();
            return inside.startsWith("\"") || inside.startsWith("}") ? JSON : EDN;
        }
        return "[(#;".indexOf(text.charAt(0)) >= 0 ? EDN : LOG;
    }
}
