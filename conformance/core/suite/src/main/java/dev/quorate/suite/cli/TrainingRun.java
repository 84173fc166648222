package dev.quorate.suite.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks a small spec. The script {@code quorate} lets the JVM archive the classes that this loads, so that checks start
 * faster.
 */
final class TrainingRun {
    private TrainingRun() {}

    /** The argument is a folder that does not exist yet. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        Files.writeString(folder.resolve("Lock.tla"), """
                ---- MODULE Lock ----
                EXTENDS FiniteSets, Naturals, Sequences
                CONSTANT Client
                VARIABLE holds
                Init == holds = [c \\in Client |-> FALSE]
                Next == \\E c \\in Client : /\\ \\A d \\in Client \\ {c} : ~holds[d]
                                          /\\ holds' = [holds EXCEPT ![c] = ~@]
                Exclusive == Cardinality({c \\in Client : holds[c]}) <= 1
                ====
                """);
        Files.writeString(
                folder.resolve("Lock.cfg"), "CONSTANT Client = {a, b} INIT Init NEXT Next INVARIANT Exclusive");
        System.setProperty("quorate.output", folder.resolve("target").toString());
        System.exit(Quorate.run("check", arguments[0]));
    }
}
