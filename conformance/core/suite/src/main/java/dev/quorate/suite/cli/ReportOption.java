package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.suite.claim.Claim;
import dev.quorate.suite.report.ReportFolder;
import dev.quorate.suite.report.Results;
import dev.quorate.suite.report.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --report}, and the folder that a command writes because of it. */
final class ReportOption {
    @Option(
            names = "--report",
            paramLabel = "DIR",
            description = "Write a report to this folder: index.html with a page for each trace, junit.xml for CI"
                    + " systems, and quorate.sarif, which shows problems beside the code.")
    private Path folder;

    /** Reports a folder that cannot be used. Commands call this before their long work starts. */
    void check() {
        check(List.of());
    }

    /** @param named the files and folders that the command checks */
    void check(List<Path> named) {
        Inputs.checkOutputFolder("--report", folder, Inputs.SPECS, Inputs.depthOfSpecs(folder, named));
        Optional.ofNullable(folder).flatMap(ReportFolder::foreignFile).ifPresent(file -> {
            throw new BadInputException(
                    "--report would replace " + file + ", which is not part of a report; name another folder");
        });
        try {
            if (folder != null) {
                Files.createDirectories(folder);
                // An earlier "passed" must not outlast a run that ends early. The SARIF file marks the folder as ours.
                for (String verdicts : List.of("junit.xml", "index.html")) {
                    Files.deleteIfExists(folder.resolve(verdicts));
                }
            }
        } catch (IOException e) {
            throw new BadInputException("--report " + folder + ": cannot create this folder: " + e, e);
        }
    }

    /**
     * Writes the report if the user wants one.
     *
     * @param home the folder to which the paths of files are relative
     */
    void write(Results results, List<Claim> claims, Path home, Inputs inputs, Console console) {
        if (folder != null) {
            console.progress("writing the report");
            Verification run = new Verification(home, versions(inputs), results, results.seconds(), claims);
            ReportFolder.write(run, inputs.output(), inputs.run().home().library(), ShowCommand.pages(), folder);
            console.line("report           %s", folder.resolve("index.html"));
        }
    }

    private static Map<String, String> versions(Inputs inputs) {
        Map<String, String> versions = new LinkedHashMap<>();
        versions.put("Quorate", Quorate.version());
        versions.put(
                "TLC",
                inputs.tlc().jars().stream()
                        .findFirst()
                        .map(jar -> String.valueOf(jar.getFileName()))
                        .orElse("1.7.3"));
        versions.put("Java", Runtime.version().toString());
        versions.put(System.getProperty("os.name"), System.getProperty("os.version"));
        return versions;
    }
}
