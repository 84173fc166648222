package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.TraceOperators;
import dev.quorate.checker.model.BadInputException;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Lets plain TLC read a log, without the rest of Quorate. */
public final class TraceLogs {
    private static final String PROPERTY = "quorate.log";

    private TraceLogs() {}

    /** Opens the log in the system property {@code quorate.log}, if it is set. Several files are merged. */
    public static void showNamedByProperty() {
        String named = System.getProperty(PROPERTY);
        if (named == null || TraceOperators.hasLog()) {
            return;
        }
        List<Path> files = Arrays.stream(named.split(Pattern.quote(File.pathSeparator)))
                .map(Path::of)
                .toList();
        try {
            TraceOperators.show(new LoggedSteps(files, LogSurvey.of(files, lines -> {})));
        } catch (BadInputException e) {
            // End the process, because TLC would only ignore the operators and continue.
            System.err.println(e.getMessage());
            Runtime.getRuntime().halt(2);
        }
    }
}
