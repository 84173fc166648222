package dev.quorate.checker.source;

import dev.quorate.checker.model.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Translates a PlusCal algorithm, and decides whether the translation in its module belongs to it.
 *
 * <p>The checksums alone cannot tell. Many modules have none, each version of the translator computes its own, and none
 * covers the whole algorithm. So the definitions are compared, and the checksums only excuse a difference.
 */
final class PlusCal {
    static final Pattern ALGORITHM = Pattern.compile("--(fair\\s+)?algorithm\\s");
    static final Pattern TRANSLATION = Pattern.compile(
            "BEGIN +TRANSLATION(?<checksums>[^\\n]*)\\n(?<body>.*?)^[^\\n]*?END +TRANSLATION",
            Pattern.DOTALL | Pattern.MULTILINE);

    /** The Toolbox writes this for an author who does not want the translation to be compared. */
    static final String UNCHECKED = "(chksum(pcal) \\in STRING /\\ chksum(tla) \\in STRING)";

    /** Older translators do not write these, or write their text into Next. */
    private static final Set<String> OPTIONAL = Set.of("Termination", "Terminating");

    private static final int MOST_NAMES = 5;

    private PlusCal() {}

    /**
     * How a translation differs from its algorithm.
     *
     * @param isStale whether nothing but a change of the algorithm is known to explain it
     */
    record Difference(boolean isStale, String what) {}

    /**
     * Translates an algorithm. Where labels are missing, its author must have let the translator add them.
     *
     * @param jar an official TLC; empty for the bundled one
     */
    static Syntax.Translated translate(String module, Optional<Path> jar) {
        List<String> options = find(TRANSLATION, module)
                .filter(old -> old.group("body").contains("\"Lbl_"))
                .map(_ -> List.of("-label"))
                .orElse(List.of());
        Syntax.Translated bundled = Syntax.with(syntax -> syntax.translate(module, options));
        if (jar.isEmpty() || fits(module, bundled)) {
            return bundled;
        }
        Syntax.Translated official = translateWith(jar.get(), module, options);
        boolean sharesBug = bundled.text().isPresent()
                && bundled.error().isPresent()
                && official.text().filter(text -> !fits(text, bundled)).isPresent();
        return sharesBug ? bundled : official;
    }

    private static boolean fits(String module, Syntax.Translated fresh) {
        return TRANSLATION.matcher(module).find()
                && fresh.text().isPresent()
                && compare(module, fresh).isEmpty();
    }

    private static Syntax.Translated translateWith(Path jar, String module, List<String> options) {
        try {
            Path folder = Files.createTempDirectory("quorate-pluscal-");
            try {
                Path file = Files.writeString(folder.resolve("Algorithm.tla"), module);
                Path java = Path.of(System.getProperty("java.home"), "bin", "java");
                List<String> command = new ArrayList<>(List.of(java.toString(), "-cp", jar.toString(), "pcal.trans"));
                command.addAll(options);
                command.addAll(List.of("-nocfg", file.toString()));
                Process process =
                        new ProcessBuilder(command).redirectErrorStream(true).start();
                String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                return process.onExit().join().exitValue() == 0
                        ? new Syntax.Translated(
                                Optional.of(Files.readString(file).replace("\r\n", "\n")), Optional.empty())
                        : Syntax.Translated.failed(output.substring(Math.max(0, output.indexOf("Unrecoverable"))));
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run the translator of " + jar, e);
        }
    }

    /** Compares the translation in a module with a new one. */
    static Optional<Difference> compare(String module, Syntax.Translated translated) {
        String fresh = translated.text().orElseThrow();
        Map<String, List<String>> before = definitions(module);
        Map<String, List<String>> after = definitions(fresh);
        if (before.isEmpty()) {
            return Optional.of(
                    new Difference(false, "the translation does not parse, so it was not compared with the algorithm"));
        }
        List<String> changed = changed(before, after);
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        Matcher old = find(TRANSLATION, module).orElseThrow();
        boolean isEdited = !checksum("tla", module).equals(Optional.of(crc(old.group("body"))));
        // The checksum of an algorithm covers neither all of its fairness, nor the columns of its bullets.
        Predicate<String> escapesChecksum = name -> name.equals("Spec")
                || flat(before.getOrDefault(name, List.of())).equals(flat(after.getOrDefault(name, List.of())));
        String excuse = "";
        if (old.group("checksums").contains("STRING")) {
            excuse = "; its first line allows that";
        } else if (hasChecksumOf(module, fresh) && (isEdited || changed.stream().noneMatch(escapesChecksum))) {
            excuse = "; by its checksum, it was edited by hand, or another version of the translator wrote it";
        } else if (isEdited && !after.isEmpty() && Collections.disjoint(changed, after.keySet())) {
            excuse = "; the algorithm lacks this, so it may have been added by hand";
        }
        String what = "the translation differs from the PlusCal algorithm in "
                + String.join(", ", changed.subList(0, Math.min(changed.size(), MOST_NAMES)));
        String remark = translated.error().isPresent() ? "; older translators get a goto after a call wrong" : "";
        return Optional.of(new Difference(excuse.isEmpty(), what + excuse + remark));
    }

    /** TLC 1.8 gives each {@code --fair algorithm} the checksum of the word "fair", which shows nothing. */
    private static boolean hasChecksumOf(String module, String fresh) {
        Optional<String> recorded = checksum("pcal", module).filter(sum -> !sum.equals(crc("fair")));
        return recorded.isPresent() && recorded.equals(checksum("pcal", fresh));
    }

    /** The names of the definitions that differ. */
    private static List<String> changed(Map<String, List<String>> before, Map<String, List<String>> after) {
        if (!before.containsKey("Terminating") && after.containsKey("Terminating")) {
            List<String> terminating = after.get("Terminating");
            after.computeIfPresent(
                    "Next",
                    (name, next) -> flat(next.stream()
                            .flatMap(token -> token.equals("Terminating")
                                    ? terminating.stream().skip(2)
                                    : Stream.of(token))
                            .toList()));
            before.computeIfPresent("Next", (name, next) -> flat(next));
        }
        return Stream.concat(after.keySet().stream(), before.keySet().stream())
                .distinct()
                .filter(name -> !OPTIONAL.contains(name) || (before.containsKey(name) && after.containsKey(name)))
                .filter(name -> !before.getOrDefault(name, List.of()).equals(after.get(name)))
                .toList();
    }

    /** The tokens of a formula, however its conjunctions are written. */
    private static List<String> flat(List<String> formula) {
        return formula.stream().filter(token -> !token.matches("[()]|/\\\\")).toList();
    }

    /** The tokens of each part of a translation, without what depends on the version of the translator. After a syntax error, there are none. */
    private static Map<String, List<String>> definitions(String module) {
        String body = find(TRANSLATION, module).orElseThrow().group("body");
        Map<String, List<String>> found = new LinkedHashMap<>();
        for (Syntax.Unit unit : Syntax.with(syntax -> syntax.units("---- MODULE Translation ----\n" + body + "===="))
                .orElse(List.of())) {
            found.computeIfAbsent(unit.name(), name -> new ArrayList<>()).addAll(normalized(unit.tokens()));
        }
        found.computeIfPresent("Spec", (name, spec) -> flat(spec));
        for (String list : List.of("VARIABLE", "vars")) {
            found.computeIfPresent(
                    list,
                    (name, tokens) -> tokens.stream()
                            .filter(token -> !token.matches(",|VARIABLES?"))
                            .sorted()
                            .toList());
        }
        return found;
    }

    private static List<String> normalized(List<String> tokens) {
        List<String> result = new ArrayList<>();
        int at = 0;
        while (at < tokens.size()) {
            String token = tokens.get(at++);
            if (token.equals("UNCHANGED") && !tokens.get(at).matches("<<|\\(")) {
                String variable = tokens.get(at++);
                result.addAll(List.of(variable, "'", "=", variable));
            } else if (token.equals("UNCHANGED") && tokens.get(at).equals("<<")) {
                int end = at + tokens.subList(at, tokens.size()).indexOf(">>");
                List<String> variables = new ArrayList<>(tokens.subList(at, Math.max(at, end)));
                Collections.sort(variables);
                result.add(token);
                result.addAll(variables);
                at += variables.size();
            } else {
                // The message of an assertion has its line, which a new comment above it changes.
                result.add(token.startsWith("\"Failure of assertion") ? "assertion" : token);
            }
        }
        return result;
    }

    private static Optional<String> checksum(String part, String module) {
        Pattern checksum = Pattern.compile("chksum\\(" + part + "\\)\\s*=\\s*\"(\\w+)\"");
        return find(TRANSLATION, module)
                .flatMap(found -> find(checksum, found.group("checksums")))
                .map(found -> found.group(1));
    }

    private static String crc(String lines) {
        CRC32 crc = new CRC32();
        crc.update(lines.replace("\n", "").getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    static Optional<Matcher> find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Optional.of(matcher) : Optional.empty();
    }
}
