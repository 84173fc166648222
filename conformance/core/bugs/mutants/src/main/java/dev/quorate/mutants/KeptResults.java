package dev.quorate.mutants;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.mutants.Mutation.Survivor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A file with the result of each mutant of a spec that was checked, so that an interrupted command can continue. */
final class KeptResults {
    private static final String SEPARATOR = "\t";

    private final Path file;
    private final Map<String, Optional<Survivor>> results = new HashMap<>();

    /**
     * Reads the results, or begins a new file.
     *
     * @param version identifies the spec, its models and the code; see {@link #version}
     * @throws BadInputException if the results belong to another version
     */
    KeptResults(Path file, String version) {
        this.file = file;
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(file.toAbsolutePath().getParent());
                Files.writeString(file, version + "\n");
            }
            List<String> lines = Files.readAllLines(file);
            if (!lines.get(0).equals(version)) {
                throw new BadInputException(file + ": these results belong to another version of the spec or the code."
                        + " Delete the file to start again");
            }
            for (String line : lines.subList(1, lines.size())) {
                String[] parts = line.split(SEPARATOR, -1);
                results.put(
                        parts[0],
                        parts.length == 1 ? Optional.empty() : Optional.of(new Survivor(parts[0], parts[1], parts[2])));
            }
        } catch (IOException e) {
            throw new BadInputException(file + ": cannot keep results here: " + e.getMessage(), e);
        }
    }

    /** The kept result of a mutant. If there is none, the mutant is checked now. */
    Optional<Survivor> of(SpecMutant mutant, Function<SpecMutant, Optional<Survivor>> check) {
        if (results.containsKey(mutant.name())) {
            return results.get(mutant.name());
        }
        Optional<Survivor> result = check.apply(mutant);
        add(result.map(found -> String.join(SEPARATOR, found.name(), found.place(), found.note()))
                .orElse(mutant.name()));
        return result;
    }

    private synchronized void add(String line) {
        try {
            Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(file + ": cannot write the result of a mutant", e);
        }
    }

    /** Identifies the contents of some files and classes. */
    static String version(List<Path> files, Set<String> types) {
        try {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            for (Path each : files) {
                hash.update(Files.readAllBytes(each));
            }
            types.forEach(type -> hash.update(CodeMutant.bytes(type)));
            return HexFormat.of().formatHex(hash.digest());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read a spec", e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
