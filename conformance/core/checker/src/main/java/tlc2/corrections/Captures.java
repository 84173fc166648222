package tlc2.corrections;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.impl.ModelConfig;
import util.Assert;

/**
 * TLC evaluates an operator where it is called. Suppose that a spec and its {@code INSTANCE M WITH K <- 7} both extend
 * the module that declares K. In an operator that the spec hands to the instance, K would be 7.
 */
final class Captures {
    private final Set<SemanticNode> used;

    /** What each operator uses that is an argument somewhere, or replaces another one. */
    private final Map<OpDefNode, Set<SemanticNode>> passed = new LinkedHashMap<>();

    Captures(ModuleNode root, ModelConfig model, Set<SemanticNode> used) {
        this.used = used;
        Stream.concat(
                        used.stream().filter(OpArgNode.class::isInstance).map(each -> ((OpArgNode) each).getOp()),
                        model.getOverrides().values().stream().map(root::getOpDef))
                .filter(each -> each instanceof OpDefNode && each.getArity() > 0)
                .distinct()
                .forEach(each -> passed.put((OpDefNode) each, Instances.usedBy(Stream.of(each), false)));
    }

    void refuse() {
        for (SemanticNode node : used) {
            if (node instanceof SubstInNode instance) {
                Stream.of(instance.getSubsts()).forEach(each -> refuse(instance, each.getExpr()));
            } else if (node instanceof OpApplNode call && call.getOperator() instanceof OpDefNode called) {
                Stream.of(call.getArgs()).forEach(each -> refuse(called.getBody(), each));
            }
        }
    }

    private void refuse(SemanticNode body, ExprOrOpArgNode argument) {
        if (body instanceof SubstInNode instance && argument instanceof OpArgNode given) {
            // A parameter or a constant may stand for any operator from outside.
            passed.keySet().stream()
                    .filter(each ->
                            given.getOp() instanceof OpDefNode known ? known.equals(each) : !isPartOf(instance, each))
                    .forEach(operator -> refuseUses(instance, operator));
            refuse(instance.getBody(), argument);
        }
    }

    private static boolean isPartOf(SubstInNode instance, OpDefNode operator) {
        ModuleNode module = instance.getInstantiatedModule();
        ModuleNode home = operator.getOriginallyDefinedInModuleNode();
        return module.equals(home) || module.getExtendedModuleSet().contains(home);
    }

    private void refuseUses(SubstInNode instance, OpDefNode operator) {
        Instances.changedBy(instance)
                .filter(passed.get(operator)::contains)
                .findFirst()
                .ifPresent(name -> Assert.fail(
                        ("The operator at %s uses %s, and may be passed to an instance that replaces that name."
                                        + " TLC would confuse the two; pass a function instead.")
                                .formatted(operator.getLocation(), name.getName())));
    }
}
