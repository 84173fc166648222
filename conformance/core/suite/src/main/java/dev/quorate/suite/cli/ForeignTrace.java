package dev.quorate.suite.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.model.TextFile;
import dev.quorate.harness.log.LogReader;
import java.nio.file.Path;
import java.util.Optional;

/** Recognizes traces that only the page reads: logs, ITF of other tools, and counterexamples of TLC. */
final class ForeignTrace {

    private ForeignTrace() {}

    /**
     * The content of a file that is such a trace; empty for any other file.
     *
     * @throws BadInputException if the file cannot be read, or is a log with an invalid line
     */
    static Optional<String> read(Path file) {
        String text = TextFile.read(file);
        return isLog(text, file) || isOfAnotherTool(text) ? Optional.of(text) : Optional.empty();
    }

    private static boolean isLog(String text, Path file) {
        if (!text.lines().findFirst().orElse("").contains("\"quorate-log\"")) {
            return false;
        }
        try (LogReader log = LogReader.open(file, false)) {
            while (log.next().isPresent()) {
                // An invalid line throws.
            }
        }
        return true;
    }

    private static boolean isOfAnotherTool(String text) {
        try {
            JsonNode root = Mappers.JSON.readTree(text);
            boolean isOurs = root.path("#meta").has("spec");
            return !isOurs && (root.path("states").isArray() || root.has("state") || root.has("counterexample"));
        } catch (JsonProcessingException e) {
            return false;
        }
    }
}
