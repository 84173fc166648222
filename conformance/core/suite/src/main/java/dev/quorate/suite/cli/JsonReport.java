package dev.quorate.suite.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Status;
import dev.quorate.suite.report.Results;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The option {@code --json}, and the report that a command writes because of it. */
public final class JsonReport {
    @Option(names = "--json", paramLabel = "FILE", description = "Write a JSON report to this file.")
    private Path file;

    /**
     * Reports a file that cannot be written. Deletes an earlier report, whose "OK" must not outlast a run that ends early.
     * Commands call this before their long work starts.
     */
    public void check() {
        Inputs.checkFolder("--json", file);
        if (file != null && Files.isRegularFile(file) && !isReport(file)) {
            throw new BadInputException(
                    "--json would replace " + file + ", which is not a report; name the file to write first");
        }
        try {
            if (file != null && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new BadInputException("--json " + file + ": cannot replace this file; name another one", e);
        }
    }

    /** Somebody may forget the name, as in {@code --json *.json}. Traces and histories have this suffix, too. */
    private static boolean isReport(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(32), StandardCharsets.ISO_8859_1).matches("(?s)(\\{\\s*\"command\".*)?");
        } catch (IOException e) {
            throw new BadInputException("--json " + file + ": cannot read this file; name another one", e);
        }
    }

    /** Writes the results of checks, and further parts, if the user wants a report. */
    public void write(String command, Results results, Object... parts) {
        Stream<Object> common = Stream.of(Map.of("seconds", results.seconds()), Map.of("results", results.list()));
        write(command, results.status(), Stream.concat(common, Stream.of(parts)).toArray());
    }

    /**
     * Writes the report if the user wants one. The file appears only when it is complete.
     *
     * @param parts records or maps, whose components become fields of the report
     */
    public void write(String command, Status status, Object... parts) {
        if (file == null) {
            return;
        }
        // Not a constant, because creating it would delay the start of every command.
        JsonMapper json = JsonMapper.builder()
                .addModule(new Jdk8Module())
                .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_ABSENT, Include.NON_ABSENT))
                .build();
        ObjectNode root = json.createObjectNode().put("command", command).put("status", status.name());
        for (Object part : parts) {
            root.setAll(json.<ObjectNode>valueToTree(part));
        }
        AtomicFile.write(file, root.toPrettyString());
    }
}
