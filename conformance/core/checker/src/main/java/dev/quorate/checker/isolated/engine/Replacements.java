package dev.quorate.checker.isolated.engine;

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
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalException;
import tlc2.tool.impl.OpDefEvaluator;
import tlc2.tool.impl.Tool;
import tlc2.tool.impl.WorkerValue;
import tlc2.util.Context;
import util.Assert;

/**
 * TLC evaluates the right side of {@code K <- Sample} again at each use of K. A newer one does not if the author asks for that
 * with {@code TLCEval}. Random samples rely on it, and so do trace specs that take their servers from a long log.
 */
public final class Replacements {
    private static final Map<SymbolNode, OpDefNode> KEPT = new ConcurrentHashMap<>();

    private Replacements() {}

    /** Called before TLC evaluates the constant definitions. A replacement comes after those that it uses. */
    public static void evaluate(ModuleNode root, OpDefEvaluator spec) {
        Tool tool = (Tool) spec;
        KEPT.clear();
        List<SymbolNode> names = Stream.<SymbolNode>concat(
                        Stream.of(root.getConstantDecls()), Stream.of(root.getOpDefs()))
                .filter(name -> name.getToolObject(tool.getId()) instanceof OpDefNode by && asksToBeKept(tool, by))
                .sorted(Comparator.comparingInt((SymbolNode name) ->
                                Definitions.usedBy(tool, List.of(name)).size())
                        .thenComparing(name -> name.getName().toString()))
                .toList();
        names.forEach(name -> keep(tool, name, (OpDefNode) name.getToolObject(tool.getId())));
    }

    private static boolean asksToBeKept(Tool tool, OpDefNode definition) {
        return definition.getArity() == 0
                && definition.getLevel() == LevelConstants.ConstantLevel
                && definition.getBody() instanceof OpApplNode body
                && body.getOperator().getName().equals("TLCEval")
                && tool.getLevelBound(body, Context.Empty, tool.getId()) == LevelConstants.ConstantLevel;
    }

    private static void keep(Tool tool, SymbolNode name, OpDefNode definition) {
        try {
            if (!KEPT.containsValue(definition)) {
                definition.setToolObject(tool.getId(), WorkerValue.demux(tool, definition));
            }
            name.setToolObject(tool.getId(), definition.getToolObject(tool.getId()));
            KEPT.put(name, definition);
        } catch (Assert.TLCRuntimeException | EvalException later) {
            // TLC reports it if it needs the value.
        }
    }

    /** The definition whose value has taken the place of a name. */
    static Optional<OpDefNode> of(SymbolNode name) {
        return Optional.ofNullable(KEPT.get(name));
    }
}
