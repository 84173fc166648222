package dev.quorate.histories;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the events that a file reader finds, and builds the history from them. */
final class Events {
    private static final Set<String> OF_CLIENTS =
            Models.ALL.stream().flatMap(model -> model.functions().stream()).collect(Collectors.toSet());
    private static final Set<String> WITHOUT_ARGUMENT = Set.of("read", "get", "delete");

    private final String name;
    private final History.Builder builder;
    private int skipped;
    private boolean any;

    Events(String name) {
        this.name = name;
        builder = new History.Builder(name);
    }

    /** One event. The value is nil if the event has none, or if its value does not matter. */
    record Event(long process, String type, String function, Optional<Datum> key, Datum value, OptionalLong version) {}

    /** Whether the value of such an event matters. In a failure it is only the reason. */
    static boolean hasValue(String type) {
        return type.equals("invoke") || type.equals("ok");
    }

    /** Whether an event must have a value. This catches files that call the field something else. */
    static boolean needsValue(String type, String function) {
        return type.equals("invoke") && OF_CLIENTS.contains(function) && !WITHOUT_ARGUMENT.contains(function);
    }

    void add(int line, Event event) {
        any = true;
        builder.at(line);
        if (event.type.equals("invoke")) {
            builder.invoke(event.process, event.function, event.key, event.value);
            return;
        }
        builder.openFunction(event.process)
                .filter(called -> !called.equals(event.function))
                .ifPresent(called -> {
                    throw wrong(
                            line,
                            "expected a response to the " + called + " of process " + event.process
                                    + ", found a response to " + event.function);
                });
        if (event.key.isPresent()
                && builder.openFunction(event.process).isPresent()
                && !builder.openKey(event.process).equals(event.key)) {
            throw wrong(line, "expected a response with the key of its request, found " + shortened(event.key.get()));
        }
        builder.end(
                event.process,
                switch (event.type) {
                    case "ok" -> Outcome.OK;
                    case "fail" -> Outcome.FAIL;
                    case "info" -> Outcome.INFO;
                    default -> throw wrong(line, "expected invoke, ok, fail or info, found " + event.type);
                },
                event.value,
                event.version);
    }

    /** Notes an event of a process that is not a client. It is usually a fault that Jepsen's nemesis has caused. */
    void fault(int line, String process, String function, Object value) {
        if (process.matches("\\d+") || (OF_CLIENTS.contains(function) && !process.matches(":?nemesis"))) {
            throw wrong(line, "expected a number as the process of a client, found \"" + shortened(process) + "\"");
        }
        skipped++;
        builder.at(line).fault(function, value == null ? "" : shortened(value));
    }

    History history() {
        if (!any) {
            throw new InvalidHistoryException(
                    name + ": expected operations of clients (processes with a numeric id), found "
                            + (skipped == 0 ? "none" : "only %,d events of other processes".formatted(skipped)));
        }
        return builder.build();
    }

    InvalidHistoryException wrong(int line, String what) {
        return new InvalidHistoryException(name + ":" + line + ": " + what);
    }

    /** The beginning of a value, short enough for a message. */
    static String shortened(Object found) {
        String text = String.valueOf(found);
        return text.length() > 60 ? text.substring(0, 60) + "…" : text;
    }
}
