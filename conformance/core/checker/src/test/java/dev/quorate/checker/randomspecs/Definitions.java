package dev.quorate.checker.randomspecs;

import dev.quorate.checker.randomspecs.Terms.Name;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The definitions of a spec, in order. Only those that the configuration needs are written. */
final class Definitions {
    private static final Pattern WORD = Pattern.compile("(?:Abs!|Twin!)?[A-Za-z][A-Za-z0-9]*");

    private final Map<String, String> definitions = new LinkedHashMap<>();
    private final List<String> extended = new ArrayList<>(List.of("Naturals"));
    private final String variables;

    Definitions(String variables) {
        this.variables = variables;
    }

    /** Extends a module even if nothing of it is used. */
    void extend(String module) {
        extended.add(module);
    }

    /** Defines something under a new name, and returns that. */
    String defineNew(String parameters, String body) {
        String name = "D" + definitions.size();
        define(name + parameters, body);
        return name;
    }

    void define(String name, String body) {
        definitions.put(name.replaceFirst("\\(.*", ""), name + " ==" + (body.startsWith("\n") ? "" : " ") + body);
    }

    /** The text of each file, by its name. */
    Map<String, String> files(List<String> configuration) {
        String text = String.join("\n", configuration) + "\n";
        Set<String> root = needed(words(text));
        Set<String> abstracted = needed(root.stream()
                .filter(word -> word.contains("!"))
                .map(word -> word.substring(word.indexOf('!') + 1))
                .toList());
        Map<String, String> files = new LinkedHashMap<>();
        files.put("Random.tla", module("Random", root));
        if (!abstracted.isEmpty()) {
            files.put("Abstract.tla", module("Abstract", abstracted));
        }
        if (root.contains("Register") || abstracted.contains("Register")) {
            files.put("Register.tla", Conjunctions.REGISTER);
        }
        files.put("Random.cfg", text);
        return files;
    }

    /** These words, and all words in the definitions that they lead to. */
    private Set<String> needed(List<String> words) {
        Set<String> needed = new LinkedHashSet<>();
        List<String> todo = new ArrayList<>(words);
        while (!todo.isEmpty()) {
            String word = todo.removeLast();
            if (needed.add(word)) {
                todo.addAll(
                        word.contains("!")
                                ? List.of(word.substring(0, word.indexOf('!')))
                                : words(definitions.getOrDefault(word, "")));
            }
        }
        return needed;
    }

    private String module(String name, Set<String> needed) {
        // Parsing the standard modules takes more time than the search.
        Set<String> modules = new LinkedHashSet<>(extended);
        String text = definitions.entrySet().stream()
                .filter(definition -> needed.contains(definition.getKey()))
                .map(definition -> definition.getValue() + "\n")
                .collect(Collectors.joining());
        addIf(!Collections.disjoint(needed, Set.of("Len", "Tail", "SelectSeq", "o", "Append")), "Sequences", modules);
        addIf(needed.contains("Cardinality"), "FiniteSets", modules);
        addIf(needed.contains("CopiesIn"), "Bags", modules);
        addIf(
                text.contains(":>")
                        || text.contains("@@")
                        || needed.contains("Assert")
                        || needed.contains("Permutations"),
                "TLC",
                modules);
        return "---- MODULE %s ----\nEXTENDS %s\nCONSTANTS Node, Nil, N, Flag, Shown(_)\nVARIABLES %s\n%s====\n"
                .formatted(
                        name, String.join(", ", modules), variables, text.replaceAll("\\s+/\\\\ UNCHANGED <<>>", ""));
    }

    private static void addIf(boolean isNeeded, String module, Set<String> modules) {
        if (isNeeded) {
            modules.add(module);
        }
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    static String bullets(String bullet, List<String> items) {
        return items.stream().map(item -> "\n    " + bullet + " " + item).collect(Collectors.joining());
    }

    static String conjunction(List<String> conjuncts) {
        return conjuncts.isEmpty() ? "TRUE" : String.join(" /\\ ", conjuncts);
    }

    static String tuple(List<Name> names) {
        return names.stream().map(Name::text).collect(Collectors.joining(", ", "<<", ">>"));
    }
}
