package dev.quorate.harness.validation;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.harness.log.LogHeader;
import dev.quorate.harness.log.LogLine;
import dev.quorate.harness.log.LogSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The result of reading a whole log once, before its lines are compared with the spec. This checks the format of each
 * line, counts the lines, and records when each message is received.
 *
 * @param header the log's header
 * @param nodes the nodes of the header, and those that join later
 * @param lines the number of lines after the header
 * @param receipts when each message is received
 * @param kept all lines of a short log, so that it need not be parsed again; empty for a long log
 */
record LogSurvey(LogHeader header, Set<NodeId> nodes, int lines, Receipts receipts, List<LogLine> kept) {
    /** Each line takes a few kilobytes of memory. */
    private static final int SHORT_LOG = 32_000;

    /**
     * Reads a log.
     *
     * @throws BadInputException if the log is invalid or has no events
     */
    static LogSurvey of(List<Path> files, Consumer<String> listener) {
        Progress progress = new Progress(listener);
        try (LogSource source = LogSource.open(files)) {
            Receipts receipts = new Receipts();
            List<LogLine> kept = new ArrayList<>();
            Set<NodeId> nodes = new HashSet<>(source.header().nodes());
            int lines = 0;
            int run = 0;
            for (Optional<LogLine> line = source.next(); line.isPresent(); line = source.next()) {
                lines++;
                if (lines <= SHORT_LOG) {
                    kept.add(line.get());
                } else {
                    kept.clear();
                }
                if (line.get() instanceof LogLine.Event event) {
                    nodes.add(event.node());
                    Optional<Value> message = event.message();
                    if (message.isPresent()) {
                        receipts.put(run, Fingerprint.of(message.get()), lines);
                    }
                } else {
                    run++;
                }
                int read = lines;
                TimeLimit.check();
                progress.report(() -> "%,d lines read".formatted(read));
            }
            if (run == lines) {
                throw new BadInputException(
                        files.get(0) + ": expected an event after Init, found none in the whole log");
            }
            return new LogSurvey(source.header(), nodes, lines, receipts, kept);
        }
    }
}
