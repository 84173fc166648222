package dev.quorate.conformance.server.bench;

import java.util.Locale;
import java.util.regex.Pattern;

/** Something that is measured: a column of the table, and a field of the JSON report. */
enum Column {
    PER_SECOND("ops/s", 0, ""),
    RATIO("ratio", 2, "our ops/s divided by theirs. For zookeeper and etcd, ours are those with the same client"),
    P50_MILLIS("p50 ms", 2, ""),
    P99_MILLIS("p99 ms", 2, ""),
    P999_MILLIS("p99.9 ms", 2, ""),
    MAX_MILLIS("max ms", 1, ""),
    SERVER_MICROS("server us", 0, "microseconds of CPU time for each request, of all servers together"),
    CLIENT_MICROS("client us", 0, ""),
    FSYNCS_PER_SECOND("fsyncs/s", 0, "as the servers count them"),
    FLUSHES_PER_SECOND("flushes/s", 0, "of all disks of this machine, as Linux counts them"),
    ERRORS("errors", 0, ""),
    SECONDS("seconds", 0, "until the server that was away had the state, and the others had compacted their logs"),
    TURN_MILLIS("turn ms", 1, "the longest time that a replica was busy, and answered nobody"),
    TURN_CPU_MILLIS("its CPU", 1, "the longest CPU time of a turn, which other processes do not change much"),
    COLLECTION_MILLIS("GC ms", 1, "the longest pause for a garbage collection"),
    ENTRIES("entries", 0, ""),
    HEAP_MEGABYTES("heap MB", 0, "the objects in use, in the server that has the most"),
    DATA_MEGABYTES("data MB", 0, ""),
    LATER_TO_EARLIER("drift", 2, "the speed in the last third of the run, divided by that in the first"),
    RECOVERY_OF_ONE_SECONDS("one up s", 1, "after kill -9 of one server, until it had applied what was committed"),
    RECOVERY_OF_ALL_SECONDS("all up s", 1, "after kill -9 of all servers, until a client had read a value");

    final String heading;
    final int decimals;

    /** Empty if the heading is enough. */
    final String explanation;

    Column(String heading, int decimals, String explanation) {
        this.heading = heading;
        this.decimals = decimals;
        this.explanation = explanation;
    }

    /** The name in JSON, such as perSecond. */
    String field() {
        return Pattern.compile("_(.)")
                .matcher(name().toLowerCase(Locale.ROOT))
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }
}
