package dev.quorate.conformance.tlc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The user's files among those that TLC has read. Finds the lines that TLC's messages refer to. */
final class SpecSources {
    private static final Pattern PARSED = Pattern.compile("Parsing file (.*?(\\w+)\\.tla)(?: \\(.*\\))?");
    private static final Pattern ASSUME = Pattern.compile("\\bASSUM(?:E|PTION)\\b(?:\\s+(\\w+)\\s*(?:==|≜))?");

    private final Path home;
    private final Path temporary;
    private final Map<String, Path> modules = new HashMap<>();

    /**
     * Reads the parser's output.
     *
     * @param home the folder of the root module
     * @param temporary the folder into which TLC unpacks its standard modules
     */
    SpecSources(List<String> parserOutput, Path home, Path temporary) {
        this.home = home.toAbsolutePath().normalize();
        this.temporary = temporary;
        parserOutput.stream()
                .map(PARSED::matcher)
                .filter(Matcher::matches)
                .forEach(parsed -> modules.put(parsed.group(2), this.home.resolve(parsed.group(1))));
    }

    /**
     * The first place that is in a file of the user. If that is in a library, the first one beside the root module
     * follows.
     *
     * @param places matches of {@link TlcMessages#PLACE}, the innermost first
     */
    List<SourceLine> innermost(List<MatchResult> places) {
        Optional<MatchResult> own = places.stream()
                .filter(place -> Files.exists(beside(place.group(3))))
                .findFirst();
        Optional<MatchResult> any = places.stream()
                .filter(place -> fileOf(place.group(3)).isPresent())
                .findFirst();
        return Stream.concat(any.stream(), own.stream())
                .flatMap(place -> line(place).stream())
                .distinct()
                .toList();
    }

    /** The name of the assumption that begins at a place; empty if it has none. */
    Optional<String> nameOfAssumption(MatchResult place) {
        List<String> lines = lines(place.group(3));
        int line = Integer.parseInt(place.group(1));
        if (line < 1 || line > lines.size()) {
            return Optional.empty();
        }
        String last = lines.get(line - 1);
        String before = String.join("\n", lines.subList(0, line - 1)) + "\n"
                + last.substring(0, Math.min(last.length(), Integer.parseInt(place.group(2))));
        return ASSUME.matcher(before).results().reduce((one, next) -> next).map(found -> found.group(1));
    }

    private Optional<SourceLine> line(MatchResult place) {
        List<String> lines = lines(place.group(3));
        int line = Integer.parseInt(place.group(1));
        Path here = Path.of("").toAbsolutePath();
        return fileOf(place.group(3))
                .filter(file -> line >= 1 && line <= lines.size())
                .map(file -> new SourceLine(
                        file.startsWith(here) ? here.relativize(file) : file,
                        line,
                        Integer.parseInt(place.group(2)),
                        lines.get(line - 1).strip()));
    }

    private Path beside(String module) {
        return home.resolve(module + ".tla");
    }

    /** TLC may have read a temporary copy of a file. */
    private Optional<Path> fileOf(String module) {
        return Optional.ofNullable(modules.get(module))
                .map(file -> file.startsWith(temporary) ? beside(module) : file.normalize())
                .filter(Files::exists);
    }

    private List<String> lines(String module) {
        try {
            byte[] text = Files.readAllBytes(modules.getOrDefault(module, beside(module)));
            return new String(text, StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            // The error is reported without its line.
            return List.of();
        }
    }
}
