package tlc2.corrections;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.ExternalModuleTable;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;

/**
 * TLC evaluates a constant definition only once, unless its module is instantiated. It overlooks the modules that such a module
 * extends. If both a spec and its {@code INSTANCE M WITH K <- 7} extend a module with {@code Top == K}, then the instance would
 * see the spec's value of Top.
 */
public final class Instances {
    private Instances() {}

    /** Marks these modules as instantiated, too. That makes their definitions slower, so only where a constant really changes. */
    public static void markExtended(ExternalModuleTable modules) {
        Set<SemanticNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<SemanticNode> todo = new ArrayDeque<>(List.of(modules.getModuleNodes()));
        while (!todo.isEmpty()) {
            SemanticNode node = todo.pop();
            if (node instanceof SubstInNode instance) {
                mark(instance);
            }
            parts(node).filter(part -> part != null && seen.add(part)).forEach(todo::push);
        }
    }

    private static Stream<SemanticNode> parts(SemanticNode node) {
        if (node instanceof ModuleNode module) {
            return Stream.<SemanticNode[]>of(module.getOpDefs(), module.getInnerModules(), module.getAssumptions())
                    .flatMap(Stream::of);
        } else if (node instanceof OpArgNode argument) {
            return Stream.of(argument.getOp());
        }
        return Stream.concat(
                Stream.of(node instanceof OpApplNode application ? application.getOperator() : null),
                Stream.ofNullable(node.getChildren()).flatMap(Stream::of));
    }

    private static void mark(SubstInNode instance) {
        List<OpDeclNode> changed = Stream.of(instance.getSubsts())
                .filter(each -> !(each.getExpr() instanceof OpApplNode name
                        && name.getOperator().equals(each.getOp())))
                .map(Subst::getOp)
                .toList();
        for (ModuleNode extended : instance.getInstantiatedModule().getExtendedModuleSet()) {
            if (Stream.of(extended.getConstantDecls()).anyMatch(changed::contains)) {
                extended.setInstantiated(true);
            }
        }
    }
}
