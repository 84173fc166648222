package dev.quorate.mutants;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.Location;
import util.SimpleFilenameToStream;
import util.ToolIO;

/**
 * A module of a spec with one small change: a conjunct is missing, a comparison treats equal values differently, or a node
 * forgets a durable field when it restarts.
 *
 * @param name names the change without line numbers, so that the name stays the same when other lines change
 * @param module the file name of the module
 * @param line the line of the change
 * @param text the changed module
 */
record SpecMutant(String name, String module, int line, String text) implements Mutation.Mutant {
    private static final Set<String> CONJUNCTIONS = Set.of("$ConjList", "\\land");

    /** The comparisons, with what takes their place. */
    private static final Map<String, String> OTHER = Map.of("<", "<=", ">", ">=", "\\leq", "<", "\\geq", ">");

    private static final int STATE_LEVEL = 1;

    /** All mutants of the definitions that a spec's {@code Next} uses. Its properties stay as they are. */
    static List<SpecMutant> of(Model model, List<Path> library) {
        ModuleNode root = parse(model, library);
        Map<String, OpDefNode> used = new TreeMap<>();
        collect(definition(root, "Next"), used);
        Path folder = Catalog.folderOf(model.module());
        Finder finder = new Finder();
        for (OpDefNode definition : used.values()) {
            String file = definition.getOriginallyDefinedInModuleNode().getName() + ".tla";
            if (!file.startsWith("MC") && Files.exists(folder.resolve(file))) {
                finder.in(definition, Source.read(folder.resolve(file)));
            }
        }
        OpDefNode initial = root.getOpDef("InitialNode");
        OpDefNode durable = root.getOpDef("Durable");
        if (initial != null && durable != null) {
            finder.forget(
                    initial,
                    Source.read(folder.resolve(
                            initial.getOriginallyDefinedInModuleNode().getName() + ".tla")),
                    durable,
                    Source.read(folder.resolve(
                            durable.getOriginallyDefinedInModuleNode().getName() + ".tla")));
        }
        return finder.mutants;
    }

    /** SANY keeps its data in static fields. */
    private static synchronized ModuleNode parse(Model model, List<Path> library) {
        String[] folders = Stream.concat(Stream.of(model.module().getParent()), library.stream())
                .map(folder -> folder.toAbsolutePath().toString())
                .toArray(String[]::new);
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        ToolIO.setMode(ToolIO.TOOL);
        SpecObj spec = new SpecObj(model.module().toString(), new SimpleFilenameToStream(folders));
        try {
            SANY.frontEndMain(spec, model.module().toString(), new PrintStream(messages, true, StandardCharsets.UTF_8));
        } catch (FrontEndException e) {
            throw new BadInputException(model.module() + ": " + e, e);
        }
        ModuleNode root = spec.getRootModule();
        if (root == null || spec.getErrorLevel() != 0) {
            throw new BadInputException(model.module() + ": " + messages.toString(StandardCharsets.UTF_8));
        }
        return root;
    }

    private static OpDefNode definition(ModuleNode root, String name) {
        OpDefNode definition = root.getOpDef(name);
        if (definition == null) {
            throw new BadInputException(root.getName() + ": there is no definition " + name);
        }
        return definition;
    }

    /** Adds a definition and all that it uses. */
    private static void collect(SemanticNode node, Map<String, OpDefNode> used) {
        if (node instanceof OpApplNode application
                && application.getOperator() instanceof OpDefNode definition
                && definition.getOriginallyDefinedInModuleNode() != null
                && !definition.getOriginallyDefinedInModuleNode().isStandard()
                && definition.getBody() != null
                && definition.equals(
                        definition.getOriginallyDefinedInModuleNode().getOpDef(definition.getName()))
                && used.put(definition.getName().toString(), definition) == null) {
            collect(definition.getBody(), used);
        }
        parts(node).forEach(part -> collect(part, used));
    }

    /** The parts of an expression or a definition. SANY has no node for the condition OTHER. */
    private static Stream<SemanticNode> parts(SemanticNode node) {
        SemanticNode[] parts =
                node instanceof OpDefNode definition ? new SemanticNode[] {definition.getBody()} : node.getChildren();
        return parts == null ? Stream.empty() : Stream.of(parts).filter(Objects::nonNull);
    }

    /** The text of a module. */
    private record Source(String module, String text, List<Integer> starts) {
        static Source read(Path file) {
            try {
                String text = Files.readString(file);
                List<Integer> starts = new ArrayList<>(List.of(0));
                for (int i = 0; i < text.length(); i++) {
                    if (text.charAt(i) == '\n') {
                        starts.add(i + 1);
                    }
                }
                return new Source(file.getFileName().toString(), text, starts);
            } catch (IOException e) {
                throw new UncheckedIOException(file + ": cannot read the module", e);
            }
        }

        int begin(SemanticNode node) {
            Location at = node.getLocation();
            return starts.get(at.beginLine() - 1) + at.beginColumn() - 1;
        }

        int end(SemanticNode node) {
            Location at = node.getLocation();
            return starts.get(at.endLine() - 1) + at.endColumn();
        }

        String of(SemanticNode node) {
            return text.substring(begin(node), end(node))
                    .replaceAll("\\\\\\*.*", "")
                    .replaceAll("\\s+", " ");
        }

        /** Replaces a piece of the text. The text after it stays in its column, because lists depend on columns. */
        String with(int from, int to, String other) {
            String old = text.substring(from, to);
            int lastLine = old.lastIndexOf('\n');
            String padding = lastLine < 0
                    ? " ".repeat(Math.max(0, old.length() - other.length()))
                    : old.replaceAll("[^\\n]", "") + " ".repeat(old.length() - lastLine - 1);
            return text.substring(0, from) + other + padding + text.substring(to);
        }
    }

    private static final class Finder {
        private final List<SpecMutant> mutants = new ArrayList<>();
        private final Map<String, Integer> same = new HashMap<>();

        void in(OpDefNode definition, Source source) {
            in(definition.getBody(), definition.getName().toString(), source);
        }

        private void in(SemanticNode node, String definition, Source source) {
            if (node instanceof OpApplNode application) {
                String operator = application.getOperator().getName().toString();
                ExprOrOpArgNode[] arguments = application.getArgs();
                if (CONJUNCTIONS.contains(operator)) {
                    for (ExprOrOpArgNode conjunct : arguments) {
                        if (conjunct.getLevel() <= STATE_LEVEL
                                && !isConjunction(conjunct)
                                && !(conjunct instanceof AtNode)) {
                            add(
                                    definition + ": without " + source.of(conjunct),
                                    source,
                                    conjunct,
                                    source.with(source.begin(conjunct), source.end(conjunct), "TRUE"));
                        }
                    }
                } else if (OTHER.containsKey(operator) && arguments.length == 2) {
                    add(
                            "%s: %s %s %s"
                                    .formatted(
                                            definition,
                                            source.of(arguments[0]),
                                            OTHER.get(operator),
                                            source.of(arguments[1])),
                            source,
                            application,
                            source.with(
                                    source.end(arguments[0]), source.begin(arguments[1]), " " + OTHER.get(operator)));
                }
            }
            parts(node).forEach(part -> in(part, definition, source));
        }

        private static boolean isConjunction(SemanticNode node) {
            return node instanceof OpApplNode application
                    && CONJUNCTIONS.contains(application.getOperator().getName().toString());
        }

        /** Forgets the fields that the comments of {@code InitialNode} call durable. */
        void forget(OpDefNode initial, Source fields, OpDefNode durable, Source source) {
            forget((OpApplNode) initial.getBody(), "", fields, durable, source);
        }

        private void forget(OpApplNode record, String path, Source fields, OpDefNode durable, Source source) {
            for (ExprOrOpArgNode pair : record.getArgs()) {
                ExprOrOpArgNode[] field = ((OpApplNode) pair).getArgs();
                String name = path + "." + fields.of(field[0]).replace("\"", "");
                if (field[1] instanceof OpApplNode value
                        && value.getOperator().getName().toString().equals("$RcdConstructor")) {
                    forget(value, name, fields, durable, source);
                } else if (comment(fields, field[1]).matches(".*\\bdurable\\b.*")) {
                    int begin = source.begin(durable.getBody());
                    int end = source.end(durable.getBody());
                    add(
                            durable.getName() + ": forgets " + name.substring(1),
                            source,
                            durable,
                            // InitialNode itself may be defined further down.
                            "%s[%s EXCEPT !%s = %s]%s"
                                    .formatted(
                                            source.text().substring(0, begin),
                                            source.text().substring(begin, end),
                                            name,
                                            fields.of(field[1]),
                                            source.text().substring(end)));
                }
            }
        }

        private static String comment(Source fields, SemanticNode value) {
            int end = fields.end(value);
            return fields.text().substring(end, fields.text().indexOf('\n', end));
        }

        private void add(String change, Source source, SemanticNode place, String text) {
            String name = source.module().replace(".tla", ".") + change;
            int number = same.merge(name, 1, Integer::sum);
            mutants.add(new SpecMutant(
                    number == 1 ? name : name + " #" + number,
                    source.module(),
                    place.getLocation().beginLine(),
                    text));
        }
    }
}
