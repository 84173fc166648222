package dev.quorate.suite.report;

import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.validation.Validation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The run of a simulation that a spec does not explain. The logs of simulations take hundreds of megabytes and are deleted,
 * so this part is copied.
 */
public final class UnexplainedLog {
    private static final String START = "\"type\":\"Init\"";

    private UnexplainedLog() {}

    /** Where the copy is. */
    public static Path file(Path folder, String spec) {
        return folder.resolve(spec + "-simulation.ndjson");
    }

    /**
     * Copies the run up to the line that is not explained. If the story of an undecided log names a line, copies all.
     *
     * @param validation of this log alone
     * @return its story, with the place in the copy; the same story if it names no place
     */
    public static List<String> copy(Path log, Path copy, Validation validation) {
        if (validation.status() != Status.FAILED) {
            return copyAll(log, copy, validation.story());
        }
        // The header is line 1.
        long unexplained = validation.explained() + 2;
        List<String> run = new ArrayList<>();
        try (BufferedReader lines = Files.newBufferedReader(log)) {
            String header = lines.readLine();
            for (long i = 2; i <= unexplained; i++) {
                String line = lines.readLine();
                if (line.contains(START)) {
                    run.clear();
                }
                run.add(line.replaceFirst("\"seq\":\\d+", "\"seq\":" + (run.size() + 1)));
            }
            run.add(0, header);
            Files.createDirectories(copy.getParent());
            Files.write(copy, run);
        } catch (IOException e) {
            throw new UncheckedIOException(copy + ": cannot copy the log: " + e.getMessage(), e);
        }
        return validation.story().stream()
                .map(line -> line.replace(log + ":" + unexplained, copy + ":" + run.size()))
                .toList();
    }

    private static List<String> copyAll(Path log, Path copy, List<String> story) {
        if (story.stream().anyMatch(line -> line.contains(log + ":"))) {
            try {
                Files.createDirectories(copy.getParent());
                Files.copy(log, copy, StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                throw new UncheckedIOException(copy + ": cannot copy the log: " + e.getMessage(), e);
            }
        }
        return story.stream().map(line -> line.replace(log + ":", copy + ":")).toList();
    }
}
