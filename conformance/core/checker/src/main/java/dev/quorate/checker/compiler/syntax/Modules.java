package dev.quorate.checker.compiler.syntax;

import dev.quorate.checker.compiler.syntax.Symbol.Name;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.TlcLoader;
import java.lang.ref.SoftReference;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A root module and all modules that it uses.
 *
 * @param definitions for each module, the definitions that it can use, by name
 * @param signatures for a definition of a {@link #PUBLISHED} module, such as {@code Graphs!SimplePath}: a hash of its
 *     syntax, and of all definitions that it uses. It is "TRUE" if that is the body, and "" for an unbounded CHOOSE
 * @param allVariables the ids of the variables of all modules
 * @param names all names and strings, in the order in which SANY has met them. TLC sorts strings in this order
 * @param builtinNames how many of them SANY knows before it reads anything
 */
public record Modules(
        String root,
        List<Name> constants,
        List<Name> variables,
        List<Assumption> assumptions,
        Map<String, Map<String, Definition>> definitions,
        Map<String, String> signatures,
        BitSet allVariables,
        List<String> names,
        int builtinNames,
        List<String> warnings) {
    /** The modules whose operators TLC has in Java, whatever their files say. */
    public static final Set<String> STANDARD =
            Set.of("Naturals", "Integers", "Sequences", "FiniteSets", "Bags", "TLC", "Randomization");

    /** Modules of a newer TLC and of the CommunityModules. Their operators count as such only if they are unchanged. */
    public static final Set<String> PUBLISHED = Set.of(
            "BagsExt",
            "Bitwise",
            "Combinatorics",
            "CSV",
            "DyadicRationals",
            "FiniteSetsExt",
            "Functions",
            "Graphs",
            "GraphViz",
            "IOUtils",
            "Json",
            "SequencesExt",
            "Statistics",
            "SVG",
            "TLCExt",
            "UndirectedGraphs",
            "VectorClocks");

    /** The last spec of each name. The models of a spec are usually checked one after the other. */
    private static final Map<String, SoftReference<Parsed>> KNOWN = new ConcurrentHashMap<>();

    private record Parsed(Map<String, String> texts, Modules modules) {}

    /** An ASSUME. An AXIOM is not checked. */
    public record Assumption(Optional<String> name, Expression formula, Place place) {}

    /** SANY, in a copy of TLC. */
    public interface Parser {
        Modules parse(ModuleFiles files, ModuleTexts texts);
    }

    /**
     * Parses the root module, and those that it uses.
     *
     * @throws BadInputException with the parser's messages
     */
    public static Modules read(ModuleFiles files, ModuleTexts texts) {
        Map<String, String> all = texts.all();
        SoftReference<Parsed> reference = KNOWN.get(files.rootName());
        Parsed known = reference == null ? null : reference.get();
        if (known != null && known.texts.equals(all)) {
            return known.modules;
        }
        TlcLoader copy = TlcLoader.borrow();
        try {
            Modules modules = ((Parser) copy.create("dev.quorate.checker.isolated.SpecParser")).parse(files, texts);
            KNOWN.put(files.rootName(), new SoftReference<>(new Parsed(all, modules)));
            return modules;
        } finally {
            copy.release();
        }
    }

    /** A definition that the root module can use. */
    public Optional<Definition> definition(String name) {
        return definition(root, name);
    }

    public Optional<Definition> definition(String module, String name) {
        return Optional.ofNullable(definitions.getOrDefault(module, Map.of()).get(name));
    }
}
