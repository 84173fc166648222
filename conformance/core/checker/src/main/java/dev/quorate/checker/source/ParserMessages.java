package dev.quorate.checker.source;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the messages of TLC's parser (SANY) as {@code Clock.tla:6:41: what is wrong}. */
public final class ParserMessages {
    private static final Pattern FILE = Pattern.compile("Parsing (?:module .* in )?file .*?([^/\\\\]+\\.tla)");
    private static final Pattern SYNTAX = Pattern.compile(".* at line (\\d+), col(?:umn)? (\\d+).*");
    private static final Pattern PLACE = Pattern.compile("line (\\d+), col (\\d+) to line .* of module (\\w+)");
    private static final Pattern NOT_ASCII =
            Pattern.compile("Lexical error at line (\\d+), .*Encountered: \"\\\\u(\\p{XDigit}{4})\".*");
    private static final Pattern PREFIX_CONFLICT = Pattern.compile("Precedence conflict.*\\b(SUBSET|UNION|DOMAIN)\\b");
    private static final Pattern MISSING =
            Pattern.compile("Cannot find source file for module (\\w+) imported in module (\\w+).*");

    static final String GET_TLAPS = "get github.com/tlaplus/tlapm and github.com/tlaplus/CommunityModules, and add"
            + "  --library tlapm/library --library CommunityModules/modules";

    /** The modules that published specs often use, by the way to get them. */
    private static final Map<String, Set<String>> LIBRARIES = libraries();

    private ParserMessages() {}

    private static Map<String, Set<String>> libraries() {
        Map<String, Set<String>> libraries = new LinkedHashMap<>();
        libraries.put(
                "get github.com/tlaplus/CommunityModules, and add  --library CommunityModules/modules",
                Set.of(
                        "BagsExt",
                        "Bitwise",
                        "Combinatorics",
                        "CSV",
                        "DifferentialEquations",
                        "DyadicRationals",
                        "FiniteSetsExt",
                        "FiniteSetsExtTheorems",
                        "Folds",
                        "FoldsTheorems",
                        "Functions",
                        "Graphs",
                        "GraphTheorems",
                        "GraphViz",
                        "HTML",
                        "IOUtils",
                        "Relation",
                        "SequencesExt",
                        "SequencesExtTheorems",
                        "ShiViz",
                        "Statistics",
                        "SVG",
                        "UndirectedGraphs",
                        "VectorClocks"));
        libraries.put(
                "get github.com/apalache-mc/apalache, and add  --library apalache/src/tla",
                Set.of("Apalache", "Option", "Variants"));
        return libraries;
    }

    /** The errors among the lines that the parser has printed. */
    public static List<String> of(List<String> lines) {
        List<String> errors = new ArrayList<>();
        String file = "";
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            String next = i + 1 < lines.size() ? lines.get(i + 1).strip() : "";
            Matcher parsed = FILE.matcher(line);
            Matcher place = PLACE.matcher(line);
            Matcher missing = MISSING.matcher(line);
            Matcher character = NOT_ASCII.matcher(line);
            if (parsed.matches()) {
                file = parsed.group(1);
            } else if (line.startsWith("***Parse Error***")) {
                // The place is in the next lines, before the stack of the parser.
                StringBuilder text = new StringBuilder();
                for (int j = i + 1; j < lines.size() && !lines.get(j).startsWith("Residual stack trace"); j++) {
                    text.append(' ').append(lines.get(j).strip());
                }
                Matcher at = SYNTAX.matcher(text);
                String where = file + (at.matches() ? ":" + at.group(1) + ":" + at.group(2) : "");
                errors.add(where + ": Parse Error:" + text + advice(text.toString()));
            } else if (character.matches()) {
                errors.add(
                        "%s:%s: TLC cannot read the character U+%s here. Write it in ASCII; an invisible one may be a pasted space"
                                .formatted(
                                        file,
                                        character.group(1),
                                        character.group(2).toUpperCase(Locale.ROOT)));
            } else if (place.matches()) {
                errors.add("%s.tla:%s:%s: %s".formatted(place.group(3), place.group(1), place.group(2), next));
            } else if (missing.matches()) {
                errors.add(missing(missing.group(1), missing.group(2)));
            }
        }
        return errors;
    }

    /** How to write what is valid TLA+, but not for the bundled parser. */
    private static String advice(String error) {
        if (error.contains("is not properly indented")) {
            return "\nIf the list has a CASE, and this is the next arm of an outer one, put the inner CASE in parentheses.";
        }
        return PREFIX_CONFLICT.matcher(error).find() ? "\nWrite parentheses, as in SUBSET (S \\X T)." : "";
    }

    /** Says that a module is missing, and where to get it. */
    static String missing(String module, String user) {
        return "%s.tla: cannot find the module %s%s".formatted(user, module, origin(module));
    }

    private static String origin(String module) {
        return LIBRARIES.entrySet().stream()
                .filter(library -> library.getValue().contains(module))
                .map(library -> "; " + library.getKey())
                .findFirst()
                .orElse("; put " + module + ".tla beside the spec, or name its folder or jar with --library");
    }
}
