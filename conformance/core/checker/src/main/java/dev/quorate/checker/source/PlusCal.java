package dev.quorate.checker.source;

import java.nio.charset.StandardCharsets;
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
 * Compares the translation in a module with a new translation of its PlusCal algorithm.
 *
 * <p>The checksums alone cannot tell. Many modules have none, and in half of those of tlaplus/Examples that have one,
 * it differs although the translation is current. So they only serve to excuse a difference.
 */
final class PlusCal {
    static final Pattern ALGORITHM = Pattern.compile("--(fair\\s+)?algorithm\\s");
    static final Pattern TRANSLATION = Pattern.compile(
            "BEGIN +TRANSLATION(?<checksums>[^\\n]*)\\n(?<body>.*?)^[^\\n]*?END +TRANSLATION",
            Pattern.DOTALL | Pattern.MULTILINE);

    /** The Toolbox writes this for an author who does not want the translation to be compared. */
    static final String UNCHECKED = "(chksum(pcal) \\in STRING /\\ chksum(tla) \\in STRING)";

    /** The options that change a translation, and that an author may have given on the command line. */
    private static final List<String> OPTIONS = List.of("-wf", "-sf", "-wfNext", "-noDoneDisjunct");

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

    /** Translates an algorithm. Where labels are missing, its author must have let the translator add them. */
    static Syntax.Translated translate(Syntax syntax, String module, List<String> options) {
        Syntax.Translated plain = syntax.translate(module, options);
        Optional<Matcher> old = find(TRANSLATION, module);
        return plain.text().isEmpty()
                        && old.filter(found -> found.group("body").contains("\"Lbl_"))
                                .isPresent()
                ? syntax.translate(
                        module,
                        Stream.concat(options.stream(), Stream.of("-label")).toList())
                : plain;
    }

    /**
     * Compares two texts of a module, which both have a translation.
     *
     * @param fresh the result of translating it without options
     */
    static Optional<Difference> compare(Syntax syntax, String module, String fresh) {
        if (definitions(syntax, module).isEmpty()) {
            return Optional.of(
                    new Difference(false, "the translation does not parse, so it was not compared with the algorithm"));
        }
        List<String> changed = changed(syntax, module, fresh);
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        String what = "the translation differs from the PlusCal algorithm in "
                + String.join(", ", changed.subList(0, Math.min(changed.size(), MOST_NAMES)));
        Optional<String> excuse = excuse(syntax, module, fresh, changed);
        String remark = excuse.or(() -> adviceOnOptions(syntax, module))
                .map("; "::concat)
                .orElse("");
        return Optional.of(new Difference(excuse.isEmpty(), what + remark));
    }

    /** Why a translation may differ although its algorithm has not changed. */
    private static Optional<String> excuse(Syntax syntax, String module, String fresh, List<String> changed) {
        Matcher old = find(TRANSLATION, module).orElseThrow();
        boolean isEdited = !checksum("tla", module).equals(Optional.of(crc(old.group("body"))));
        Map<String, List<String>> before = definitions(syntax, module);
        Map<String, List<String>> after = definitions(syntax, fresh);
        // The checksum of an algorithm covers neither all of its fairness, nor the columns of its bullets.
        Predicate<String> escapesChecksum = name -> name.equals("Spec")
                || flat(before.getOrDefault(name, List.of())).equals(flat(after.getOrDefault(name, List.of())));
        if (old.group("checksums").contains("STRING")) {
            return Optional.of("its first line allows that");
        } else if (hasChecksumOf(module, fresh) && isEdited) {
            return Optional.of("by its checksums, it was edited by hand");
        } else if (hasChecksumOf(module, fresh) && changed.stream().noneMatch(escapesChecksum)) {
            return Optional.of("by its checksums, another version of the translator wrote it");
        } else if (isEdited && !after.isEmpty() && Collections.disjoint(changed, after.keySet())) {
            return Optional.of("the algorithm lacks this, so it may have been added by hand");
        }
        return Optional.empty();
    }

    /** An option that would give this translation is no excuse: it looks the same if the author has removed {@code fair}. */
    private static Optional<String> adviceOnOptions(Syntax syntax, String module) {
        return OPTIONS.stream()
                .filter(option -> translate(syntax, module, List.of(option))
                        .text()
                        .filter(other -> changed(syntax, module, other).isEmpty())
                        .isPresent())
                .findFirst()
                .map(option -> "if it was translated with the option %s, add the comment  PlusCal options (%s)"
                        .formatted(option, option));
    }

    private static boolean hasChecksumOf(String module, String fresh) {
        Optional<String> recorded = checksum("pcal", module);
        return recorded.isPresent() && recorded.equals(checksum("pcal", fresh));
    }

    /** The names of the definitions that differ. */
    private static List<String> changed(Syntax syntax, String module, String fresh) {
        Map<String, List<String>> before = definitions(syntax, module);
        Map<String, List<String>> after = definitions(syntax, fresh);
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
    private static Map<String, List<String>> definitions(Syntax syntax, String module) {
        String body = find(TRANSLATION, module).orElseThrow().group("body");
        Map<String, List<String>> found = new LinkedHashMap<>();
        for (Syntax.Unit unit :
                syntax.units("---- MODULE Translation ----\n" + body + "====").orElse(List.of())) {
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
