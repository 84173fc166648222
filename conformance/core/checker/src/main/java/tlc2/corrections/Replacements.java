package tlc2.corrections;

import java.util.List;
import java.util.stream.Stream;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.OpDefEvaluator;
import tlc2.tool.impl.Tool;

/** TLC evaluates the right side of {@code K <- Sample} again at each use of K. */
public final class Replacements {
    private static List<SymbolNode> names = List.of();

    private Replacements() {}

    /** Called before TLC evaluates the constant definitions. */
    public static void begin(ModuleNode root) {
        names = Stream.<SymbolNode>concat(Stream.of(root.getConstantDecls()), Stream.of(root.getOpDefs()))
                .toList();
    }

    /**
     * Called with the value of each. A random one is kept, or {@code K = K} could be false. So is one that begins with {@code TLCEval}, as in a
     * newer TLC: trace specs that take their servers from a long log rely on it.
     */
    public static Object keep(Object value, OpDefEvaluator spec, OpDefNode definition) {
        if (Randoms.isDrawnForSearch()
                || (definition.getBody() instanceof OpApplNode body
                        && body.getOperator().getName().equals("TLCEval"))) {
            int tool = ((Tool) spec).getId();
            names.stream()
                    .filter(name -> definition.equals(name.getToolObject(tool)))
                    .forEach(name -> name.setToolObject(tool, value));
        }
        return value;
    }
}
