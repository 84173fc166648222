package dev.quorate.harness.log;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Merges the logs of a cluster's processes into one log that respects causality.
 *
 * <p>An event comes after every event that its vector clock includes. In a spec with FIFO channels, {@link HangUps}
 * adds further constraints. The lines of each node keep their order, so the values that a line leaves out are still
 * correct. Only one line of each file is in memory.
 *
 * <p>Vector clocks: C. Fidge, "Timestamps in Message-Passing Systems That Preserve the Partial Ordering" (1988); F.
 * Mattern, "Virtual Time and Global States of Distributed Systems" (1989).
 */
final class LogMerge implements LogSource {
    private final List<LogReader> readers = new ArrayList<>();

    /** The next line of each file; null at the end of the file. */
    private final List<LogLine.Event> heads = new ArrayList<>();

    private final Map<NodeId, Path> files = new HashMap<>();

    /** For each node, its own count in the clock of its last line. */
    private final Map<NodeId, Long> counted = new HashMap<>();

    /** For each node, the number of events that were returned. */
    private final Map<NodeId, Long> passed = new HashMap<>();

    private HangUps hangUps = HangUps.NONE;
    private LogLine.Init init;
    private boolean started;

    private LogMerge() {}

    /**
     * Opens the logs of a cluster. Each log must contain one run, and each node must occur in one log only.
     *
     * @param typed whether to check the types of all values
     * @throws BadInputException if a file is not a log, or the logs belong to different clusters
     */
    static LogMerge open(List<Path> logs, boolean typed) {
        LogMerge merge = new LogMerge();
        try {
            merge.start(logs, typed);
            return merge;
        } catch (RuntimeException e) {
            merge.close();
            throw e;
        }
    }

    private void start(List<Path> logs, boolean typed) {
        hangUps = HangUps.of(logs, typed);
        Map<NodeId, Value> states = new LinkedHashMap<>();
        for (Path log : logs) {
            LogReader reader = LogReader.open(log, typed);
            readers.add(reader);
            if (!reader.header().equals(header())) {
                throw new BadInputException(log + ":1: expected the spec and nodes of " + logs.get(0) + ", " + header()
                        + ", found " + reader.header());
            }
            LogLine.Init own = (LogLine.Init) reader.next().orElseThrow();
            states.putAll(own.states());
            init = new LogLine.Init(init == null ? own.place() : init.place(), states);
            heads.add(read(reader));
        }
    }

    @Override
    public LogHeader header() {
        return readers.get(0).header();
    }

    @Override
    public Optional<LogLine> next() {
        if (!started) {
            started = true;
            return Optional.of(init);
        }
        boolean ended = true;
        for (int i = 0; i < heads.size(); i++) {
            LogLine.Event head = heads.get(i);
            ended &= head == null;
            if (head != null && missing(head).isEmpty()) {
                passed.merge(head.node(), 1L, Long::sum);
                heads.set(i, read(readers.get(i)));
                return Optional.of(head);
            }
        }
        if (ended) {
            return Optional.empty();
        }
        throw noOrder();
    }

    @Override
    public void close() {
        readers.forEach(LogReader::close);
    }

    private LogLine.Event read(LogReader reader) {
        Optional<LogLine> line = reader.next();
        if (line.isEmpty()) {
            return null;
        }
        if (!(line.get() instanceof LogLine.Event event)) {
            throw new BadInputException(line.get().place()
                    + ": expected an event, found a second Init; only logs of a single run can be merged");
        }
        Path file = event.place().file();
        Path owner = files.putIfAbsent(event.node(), file);
        if (owner != null && !owner.equals(file)) {
            throw new BadInputException(
                    event.place() + ": expected all lines of " + event.node() + " in one file, found some in " + owner);
        }
        long count = event.clock().getOrDefault(event.node(), 0L);
        long before = counted.getOrDefault(event.node(), 0L);
        if (count <= before) {
            throw new BadInputException(event.place() + ": expected a clock that counts more than " + before
                    + " events of " + event.node() + ", found " + event.clock() + "; merging logs needs vector clocks");
        }
        counted.put(event.node(), count);
        return event;
    }

    /** The event that this one has to wait for, as a node and the number of its events. */
    private Optional<Map.Entry<NodeId, Long>> missing(LogLine.Event event) {
        Map<NodeId, Long> causes = new HashMap<>(event.clock());
        hangUps.before(event).forEach((node, count) -> causes.merge(node, count, Math::max));
        return causes.entrySet().stream()
                .map(count -> Map.entry(
                        count.getKey(),
                        // An event's clock includes the event itself.
                        count.getKey().equals(event.node()) ? count.getValue() - 1 : count.getValue()))
                .filter(count -> passed.getOrDefault(count.getKey(), 0L) < count.getValue())
                .findFirst();
    }

    private BadInputException noOrder() {
        List<String> waiting = new ArrayList<>();
        for (LogLine.Event head : heads) {
            if (head != null) {
                Map.Entry<NodeId, Long> missing = missing(head).orElseThrow();
                waiting.add("%s: event %d of %s waits for event %d of %s, which has only %d so far"
                        .formatted(
                                head.place(),
                                head.clock().get(head.node()),
                                head.node(),
                                missing.getValue(),
                                missing.getKey(),
                                passed.getOrDefault(missing.getKey(), 0L)));
            }
        }
        return new BadInputException(
                "cannot merge these logs: an event depends on one that is missing, or two depend on each" + " other:\n"
                        + String.join("\n", waiting));
    }
}
