package dev.quorate.harness.log;

import dev.quorate.checker.model.BadInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads a log, one line at a time. */
public interface LogSource extends AutoCloseable {
    LogHeader header();

    /**
     * The next line; empty at the end.
     *
     * @throws BadInputException if the next line is invalid
     */
    Optional<LogLine> next();

    @Override
    void close();

    /**
     * Opens a log that consists of one file, or of one file for each process. Several files are merged.
     *
     * @throws BadInputException if a file cannot be read or is not a log
     */
    static LogSource open(List<Path> files) {
        return files.size() == 1 ? LogReader.open(files.get(0), true) : LogMerge.open(files, true);
    }

    /** Opens a log that was already read completely, so its values need no more type checks. */
    static LogSource openAgain(List<Path> files) {
        return files.size() == 1 ? LogReader.open(files.get(0), false) : LogMerge.open(files, false);
    }
}
