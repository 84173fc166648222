package tlc2.corrections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.ModelConfig;
import util.Assert;

/**
 * TLC evaluates an operator where it is called. Suppose that a spec and its {@code INSTANCE M WITH K <- 7} both extend
 * the module that declares K. In an operator that the spec hands to the instance, K would be 7.
 */
final class Captures {
    private final Set<SemanticNode> used;

    private final Map<SemanticNode, OpDefNode> replacements = new HashMap<>();

    /** The spec's constants that no instance changes. Each means only what the model says. */
    private final Set<SemanticNode> fixed;

    /** All that may be behind a parameter: each operator that is an argument somewhere, and each that the model puts in. */
    private final List<SemanticNode> passed = new ArrayList<>();

    private final Map<SemanticNode, Set<SemanticNode>> uses = new HashMap<>();

    Captures(ModuleNode root, ModelConfig model, Set<SemanticNode> used) {
        this.used = used;
        fixed = new HashSet<>(List.of(root.getConstantDecls()));
        used.stream()
                .filter(SubstInNode.class::isInstance)
                .flatMap(each -> Instances.changedBy((SubstInNode) each))
                .forEach(fixed::remove);
        Stream.<SymbolNode>concat(Stream.of(root.getConstantDecls()), Stream.of(root.getOpDefs()))
                .forEach(name -> Optional.ofNullable(
                                model.getOverrides().get(name.getName().toString()))
                        .map(root::getOpDef)
                        .ifPresent(by -> replacements.put(name, by)));
        used.stream()
                .filter(each -> each instanceof OpArgNode given && given.getOp() instanceof OpDefNode)
                .forEach(passed::add);
        replacements.values().stream().filter(each -> each.getArity() > 0).forEach(passed::add);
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
            if (given.getOp() instanceof OpDefNode || fixed.contains(given.getOp())) {
                refuseUses(instance, given);
            }
            if (usedBy(given).stream().anyMatch(this::standsForAnother)) {
                passed.stream()
                        .filter(each -> !isPassedWithin(instance, each))
                        .forEach(each -> refuseUses(instance, each));
            }
            refuse(instance.getBody(), argument);
        }
    }

    private Set<SemanticNode> usedBy(SemanticNode operator) {
        return uses.computeIfAbsent(operator, each -> {
            Set<SemanticNode> all = new HashSet<>();
            for (List<SemanticNode> more = List.of(each); !more.isEmpty(); ) {
                all.addAll(Instances.usedBy(more.stream(), false));
                more = all.stream()
                        .<SemanticNode>map(replacements::get)
                        .filter(by -> by != null && !all.contains(by))
                        .toList();
            }
            return all;
        });
    }

    private boolean standsForAnother(SemanticNode node) {
        return node instanceof SymbolNode name
                && name.getArity() > 0
                && !(name instanceof OpDefNode)
                && !fixed.contains(name);
    }

    /**
     * Whether an operator is passed inside the instantiated module, or one that it extends. These cannot refer to the
     * instance, so they pass nothing to it.
     */
    private static boolean isPassedWithin(SubstInNode instance, SemanticNode operator) {
        ModuleNode module = instance.getInstantiatedModule();
        return operator instanceof OpArgNode given
                && (module.equals(given.getModule())
                        || module.getExtendedModuleSet().contains(given.getModule()));
    }

    private void refuseUses(SubstInNode instance, SemanticNode operator) {
        Instances.changedBy(instance)
                .filter(usedBy(operator)::contains)
                .findFirst()
                .ifPresent(name -> Assert.fail(
                        ("The operator at %s uses %s, and may be passed to an instance that replaces that name."
                                        + " TLC would confuse the two; pass a function instead."
                                        + " If it is never passed there, choose an official TLC with --tla2tools.")
                                .formatted(operator.getLocation(), name.getName())));
    }
}
