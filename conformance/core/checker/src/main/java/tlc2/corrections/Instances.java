package tlc2.corrections;

import dev.quorate.checker.isolated.SpecActions;
import dev.quorate.checker.tlc.TlcMessages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.ModelConfig;
import tlc2.tool.impl.OpDefEvaluator;
import tlc2.tool.impl.SymbolNodeValueLookupProvider;
import tlc2.tool.impl.Tool;
import tlc2.tool.impl.WorkerValue;
import tlc2.util.Context;
import tlc2.util.Vect;
import util.ToolIO;

/**
 * TLC evaluates a constant definition only once, unless its module is instantiated. It overlooks the modules that such a module
 * extends. If both a spec and its {@code INSTANCE M WITH K <- 7} extend a module with {@code Top == K}, then the instance would
 * see the spec's value of Top. Like TLC's own data, these are about the spec that was read last.
 */
public final class Instances {
    /** All that some instance uses. */
    private static Set<SemanticNode> inside = Set.of();

    /** The spec's constants that have another value in some instance. */
    private static List<OpDeclNode> changed = List.of();

    /** The constants that only an instance declares. A lazy set that uses one would forget its value. */
    private static List<OpDeclNode> foreign = List.of();

    private Instances() {}

    /** Called before TLC evaluates the constant definitions. */
    public static void find(ModuleNode root, ModelConfig model) {
        Set<SemanticNode> used = usedBy(Stream.concat(Stream.of(root.getOpDefs()), Stream.of(root.getAssumptions())));
        List<SubstInNode> all = used.stream()
                .filter(SubstInNode.class::isInstance)
                .map(SubstInNode.class::cast)
                .toList();
        inside = usedBy(all.stream().map(SubstInNode::getBody));
        Map<Boolean, List<OpDeclNode>> byOwner = all.stream()
                .flatMap(Instances::changedBy)
                .distinct()
                .filter(each -> each.getKind() == ASTConstants.ConstantDeclKind)
                .collect(Collectors.partitioningBy(List.of(root.getConstantDecls())::contains));
        changed = byOwner.get(true);
        foreign = byOwner.get(false);
        new Captures(root, model, used).refuse();
        if (model.getModOverrides().isEmpty() && model.getModConstants().isEmpty()) {
            warnOfCopies(root, model);
        }
    }

    static Stream<OpDeclNode> changedBy(SubstInNode instance) {
        return Stream.of(instance.getSubsts())
                .filter(each -> !(each.getExpr() instanceof OpApplNode name
                        && name.getOperator().equals(each.getOp())))
                .filter(each -> !(each.getExpr() instanceof OpArgNode same
                        && same.getOp().equals(each.getOp())))
                .map(Subst::getOp);
    }

    /** After {@code INSTANCE M}, the root has copies of M's definitions. A model that changes one does not change M. */
    private static void warnOfCopies(ModuleNode root, ModelConfig model) {
        Set<Object> replaced = new HashSet<>(model.getOverrides().keySet());
        for (int i = 0; i < model.getConstants().size(); i++) {
            replaced.add(((Vect<?>) model.getConstants().elementAt(i)).elementAt(0));
        }
        for (OpDefNode copy : root.getOpDefs()) {
            if (replaced.contains(copy.getName().toString())
                    && copy.getBody() instanceof SubstInNode
                    && !copy.getSource().equals(copy)
                    && inside.contains(copy.getSource())) {
                ToolIO.out.println(TlcMessages.WARNING
                        + "the model changes %1$s, but not for the definitions of %2$s. That needs %1$s <- [%2$s] ..."
                                .formatted(
                                        copy.getName(),
                                        copy.getSource()
                                                .getOriginallyDefinedInModuleNode()
                                                .getName()));
            }
        }
    }

    /** Replaces the evaluation of a definition. After an exception, TLC evaluates it at each use. */
    public static Object evaluateOnce(OpDefEvaluator spec, OpDefNode definition) {
        if (inside.contains(definition) && (uses(definition, changed, true) || uses(definition, foreign, false))) {
            throw new UnsupportedOperationException("its value depends on the instance");
        } else if (definition.getLevel() == LevelConstants.VariableLevel
                && usedBy(Stream.of(definition)).stream().anyMatch(OpArgNode.class::isInstance)) {
            throw new UnsupportedOperationException("TLC overlooks a variable in an operator that is an argument");
        }
        return WorkerValue.demux(spec, definition);
    }

    private static boolean uses(OpDefNode definition, List<OpDeclNode> constants, boolean entersInstances) {
        return !constants.isEmpty() && !Collections.disjoint(usedBy(Stream.of(definition), entersInstances), constants);
    }

    private static Set<SemanticNode> usedBy(Stream<SemanticNode> roots) {
        return usedBy(roots, true);
    }

    /** @param entersInstances if not, only the substitutions of an instance count */
    static Set<SemanticNode> usedBy(Stream<SemanticNode> roots, boolean entersInstances) {
        Set<SemanticNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<SemanticNode> todo = new ArrayList<>(roots.toList());
        while (!todo.isEmpty()) {
            SemanticNode node = todo.removeLast();
            if (node instanceof SubstInNode instance && !entersInstances) {
                Stream.of(instance.getSubsts()).map(Subst::getExpr).forEach(todo::add);
            } else if (node != null && seen.add(node)) {
                todo.add(
                        node instanceof OpApplNode application
                                ? application.getOperator()
                                : node instanceof OpArgNode argument ? argument.getOp() : null);
                Optional.ofNullable(node.getChildren()).ifPresent(parts -> Collections.addAll(todo, parts));
            }
        }
        return seen;
    }

    /** The variable that an expression is, or null. TLC does not look into an instance or a LET. */
    public static SymbolNode variable(
            SymbolNode found,
            SymbolNodeValueLookupProvider spec,
            SemanticNode expression,
            Context context,
            boolean isPrimed) {
        if (expression instanceof SubstInNode instance && spec instanceof Tool tool) {
            return tool.getVar(instance.getBody(), SpecActions.inside(tool, instance, context), isPrimed, tool.getId());
        }
        return expression instanceof LetInNode let && spec instanceof Tool tool
                ? tool.getVar(let.getBody(), context, isPrimed, tool.getId())
                : found;
    }
}
