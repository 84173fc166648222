package dev.quorate.histories;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The operations that the clients of a service observed, in the order of the calls.
 *
 * @param name the name to use in messages, usually the file
 * @param operations the operations
 * @param faults what else happened meanwhile, such as a crash or a network partition
 */
public record History(String name, List<RecordedOperation> operations, List<Fault> faults) {
    public History {
        operations = List.copyOf(operations);
        faults = List.copyOf(faults);
    }

    /** Whether any operation has succeeded. */
    public boolean hasSuccess() {
        return operations.stream().anyMatch(each -> each.outcome() == Outcome.OK);
    }

    /** A history without faults. */
    public History(String name, List<RecordedOperation> operations) {
        this(name, operations, List.of());
    }

    /**
     * Something that happened to the service.
     *
     * @param function what happened, such as {@code kill} or {@code start-partition}
     * @param value to what; empty if this is not known
     * @param at the position among all events
     */
    public record Fault(String function, String value, int at) {}

    /** A location, as messages print it. */
    String place(int line) {
        return name + ":" + line;
    }

    /**
     * Records a history, one event at a time, in the order in which the events happened. It rejects impossible
     * histories: a process has at most one open call, a response needs a call, and a process makes no further call
     * after one with an unknown outcome. (As in Jepsen, the client then continues under a new process number.) Not
     * thread-safe.
     */
    public static final class Builder {
        private final String name;
        private final List<RecordedOperation> operations = new ArrayList<>();
        private final List<Fault> faults = new ArrayList<>();
        private final Map<Long, Integer> open = new HashMap<>();
        private final Set<Long> ended = new HashSet<>();
        private int events;
        private int line;

        /** Begins an empty history. Messages call it {@code name}. */
        public Builder(String name) {
            this.name = name;
        }

        /** Sets the line number of the next event. By default each event is on the next line. */
        Builder at(int number) {
            line = number - 1;
            return this;
        }

        /** Process {@code process} calls a function. See {@link Datum#of} for the permitted arguments. */
        public Builder invoke(long process, String function, Object argument) {
            return invoke(process, function, Optional.empty(), Datum.of(argument));
        }

        /** The same, on one of several objects. */
        public Builder invoke(long process, String function, Object key, Object argument) {
            return invoke(process, function, Optional.of(Datum.of(key)), Datum.of(argument));
        }

        Builder invoke(long process, String function, Optional<Datum> key, Datum argument) {
            line++;
            if (ended.contains(process)) {
                throw wrong("process " + process + " calls " + function + " after a call with an unknown outcome;"
                        + " the client must continue under a new process number");
            } else if (open.containsKey(process)) {
                RecordedOperation before = operations.get(open.get(process));
                throw wrong("process " + process + " calls " + function + " while its " + before.function()
                        + " of line " + before.invokedLine() + " is still open; expected the response first");
            }
            open.put(process, operations.size());
            operations.add(new RecordedOperation(
                    process,
                    function,
                    key,
                    argument,
                    Outcome.INFO,
                    Datum.nil(),
                    OptionalLong.empty(),
                    events++,
                    RecordedOperation.NEVER,
                    line,
                    0));
            return this;
        }

        /** The open call took effect and returned this result. */
        public Builder ok(long process, Object result) {
            return end(process, Outcome.OK, Datum.of(result), OptionalLong.empty());
        }

        /** The same, with the version of the store that the call read or created. */
        public Builder ok(long process, Object result, long version) {
            return end(process, Outcome.OK, Datum.of(result), OptionalLong.of(version));
        }

        /** The open call did not take effect, and never will. */
        public Builder fail(long process) {
            return end(process, Outcome.FAIL, Datum.nil(), OptionalLong.empty());
        }

        /** The outcome of the open call is unknown: it may have taken effect, may do so later, or never. */
        public Builder info(long process) {
            return end(process, Outcome.INFO, Datum.nil(), OptionalLong.empty());
        }

        /** The function of the process's open call. */
        Optional<String> openFunction(long process) {
            return Optional.ofNullable(open.get(process))
                    .map(index -> operations.get(index).function());
        }

        /** The key of the process's open call. */
        Optional<Datum> openKey(long process) {
            return Optional.ofNullable(open.get(process))
                    .flatMap(index -> operations.get(index).key());
        }

        Builder end(long process, Outcome outcome, Datum result, OptionalLong version) {
            line++;
            Integer index = open.remove(process);
            if (index == null) {
                throw wrong("process " + process + " gets a response, but has no open call");
            }
            RecordedOperation call = operations.get(index);
            operations.set(
                    index,
                    new RecordedOperation(
                            process,
                            call.function(),
                            call.key(),
                            call.argument(),
                            outcome,
                            result,
                            version,
                            call.invokedAt(),
                            outcome == Outcome.INFO ? RecordedOperation.NEVER : events,
                            call.invokedLine(),
                            line));
            events++;
            if (outcome == Outcome.INFO) {
                ended.add(process);
            }
            return this;
        }

        /** Something happened to the service, such as {@code kill} to {@code server 1}. */
        public Builder fault(String function, String value) {
            line++;
            faults.add(new Fault(function, value, events++));
            return this;
        }

        /** The recorded history. A call that is still open has an unknown outcome. */
        public History build() {
            return new History(name, operations, faults);
        }

        private InvalidHistoryException wrong(String what) {
            return new InvalidHistoryException(name + ":" + line + ": " + what);
        }
    }
}
