package dev.quorate.suite.cli;

import java.nio.file.Path;

/**
 * Checks a small spec. The script {@code quorate} lets the JVM archive the classes that this loads, so that checks start
 * faster.
 */
final class TrainingRun {
    private TrainingRun() {}

    /** The argument is a folder that does not exist yet. */
    public static void main(String[] arguments) {
        System.setProperty("quorate.output", Path.of(arguments[0], "target").toString());
        System.exit(Quorate.run("init", arguments[0]) | Quorate.run("check", "--recursive", arguments[0]));
    }
}
