package tlc2.additions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.st.Location;
import tlc2.corrections.Definitions;
import tlc2.corrections.Instances;
import tlc2.tool.EvalException;
import tlc2.tool.impl.OpDefEvaluator;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import util.Assert;
import util.WrongInvocationException;

/**
 * Values that a spec asks TLC to compute only once.
 *
 * <p>TLC evaluates the right side of {@code K <- Sample} again at each use of K. A newer one does not if the author asks for that
 * with {@code TLCEval}. Random samples rely on it, and so do trace specs that take their servers from a long log.
 */
public final class KeptValues {
    private static final Map<SymbolNode, OpDefNode> KEPT = new ConcurrentHashMap<>();

    private KeptValues() {}

    /** Called before TLC evaluates the constant definitions. A replacement comes after those that it uses. */
    public static void evaluate(ModuleNode root, OpDefEvaluator spec) {
        Tool tool = (Tool) spec;
        KEPT.clear();

        List<SymbolNode> names = Stream.<SymbolNode>concat(
                        Stream.of(root.getConstantDecls()), Stream.of(root.getOpDefs()))
                .filter(name ->
                        name.getToolObject(tool.getId()) instanceof OpDefNode by && asksToBeKept(tool, root, by))
                .toList();
        // TLC would draw these later, and they would differ from what a replacement has seen.
        Stream<SymbolNode> samples =
                Definitions.usedBy(tool, names).stream().filter(used -> isSample(tool, root, used));
        Stream.concat(names.stream(), samples)
                .sorted(Comparator.comparingInt((SymbolNode name) ->
                                Definitions.usedBy(tool, List.of(name)).size())
                        .thenComparing(name -> name.getName().toString()))
                .toList()
                .forEach(name -> keep(tool, name));
        refuseCachedDraws(tool, root);
        Stream.of(root.getOpDefs()).forEach(definition -> refuseUnnoticedSample(tool, root, definition));
    }

    /** TLC would draw it at each use, and so could report a false violation. */
    private static void refuseUnnoticedSample(Tool tool, ModuleNode root, OpDefNode definition) {
        if (definition.getArity() == 0
                && definition.getLevel() == LevelConstants.ConstantLevel
                && definition.equals(tool.lookup(definition, Context.Empty, false))
                && !isConstant(tool, definition)
                && draws(tool, root, definition)
                && !Definitions.dependsOnState(tool, definition.getBody(), Context.Empty)) {
            throw Overrides.unsupported("the random value " + definition.getName()
                    + ", because an operator in it has a parameter with the name of a variable");
        }
    }

    /** Our {@code TLCCache} remembers nothing, so a wrong key does no harm. But a random value would be drawn again. */
    private static void refuseCachedDraws(Tool tool, ModuleNode root) {
        if (calls(tool, List.of(root.getOpDefs()), "TLCCache").stream()
                .anyMatch(call -> draws(tool, root, call.getArgs()[0]))) {
            throw Overrides.unsupported("TLCCache of a random value");
        }
    }

    private static boolean isSample(Tool tool, ModuleNode root, SemanticNode name) {
        return name instanceof OpDefNode definition
                && List.of(root.getOpDefs()).contains(definition)
                && definition.equals(tool.lookup(definition, Context.Empty, false))
                && isConstant(tool, definition)
                && Definitions.usesRandom(tool, List.of(definition));
    }

    /** Whether each evaluation draws a value. TLC draws a sample once, unless it replaces a name. */
    private static boolean draws(Tool tool, ModuleNode root, SemanticNode expression) {
        return Definitions.usesRandom(
                tool,
                List.of(expression),
                part -> KEPT.containsKey(part)
                        || (isSample(tool, root, part)
                                && !tool.getModelConfig()
                                        .getOverrides()
                                        .containsValue(
                                                ((SymbolNode) part).getName().toString())));
    }

    private static boolean asksToBeKept(Tool tool, ModuleNode root, OpDefNode definition) {
        List<OpApplNode> asked = isConstant(tool, definition) ? calls(tool, List.of(definition), "TLCEval") : List.of();
        boolean isWhole = asked.contains(definition.getBody());
        if (!isWhole
                && asked.stream()
                        .anyMatch(call ->
                                isInside(call.getLocation(), definition.getLocation()) && draws(tool, root, call))) {
            throw Overrides.unsupported(definition.getName() + ", where TLCEval keeps only a part of a random value");
        }
        return isWhole;
    }

    /** {@code Location.includes} compares the columns of different lines. */
    private static boolean isInside(Location part, Location whole) {
        return part.source().equals(whole.source())
                && part.beginLine() >= whole.beginLine()
                && part.endLine() <= whole.endLine();
    }

    private static List<OpApplNode> calls(Tool tool, List<OpDefNode> definitions, String operator) {
        List<OpApplNode> found = new ArrayList<>();
        Definitions.visit(tool, definitions, node -> {
            if (node instanceof OpApplNode call
                    && call.getOperator().getName().equals(operator)
                    && call.getArgs().length > 0) {
                found.add(call);
            }
        });
        return found;
    }

    private static boolean isConstant(Tool tool, OpDefNode definition) {
        return definition.getArity() == 0
                && definition.getLevel() == LevelConstants.ConstantLevel
                && tool.getLevelBound(definition.getBody(), Context.Empty, tool.getId())
                        == LevelConstants.ConstantLevel;
    }

    private static void keep(Tool tool, SymbolNode name) {
        OpDefNode definition = name.getToolObject(tool.getId()) instanceof OpDefNode by ? by : (OpDefNode) name;
        try {
            if (!KEPT.containsValue(definition)) {
                definition.setToolObject(tool.getId(), Instances.evaluateOnce(tool, definition));
            }
            name.setToolObject(tool.getId(), definition.getToolObject(tool.getId()));
            KEPT.put(name, definition);
        } catch (Assert.TLCRuntimeException
                | EvalException
                | WrongInvocationException
                | UnsupportedOperationException later) {
            // TLC evaluates it at each use, and reports any error then.
        }
    }

    /** The definition whose value has taken the place of a name. */
    public static Optional<OpDefNode> of(SymbolNode name) {
        return Optional.ofNullable(KEPT.get(name));
    }
}
