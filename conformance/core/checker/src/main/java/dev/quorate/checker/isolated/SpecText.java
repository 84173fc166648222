package dev.quorate.checker.isolated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.SyntaxTreeConstants;
import tla2sany.st.TreeNode;

/** Parts of a spec as text, for writing a module that extends it. */
public final class SpecText {
    private final ModuleNode module;

    /** A variable of an existential quantifier, and its set. */
    public record Choice(String variable, String set) {}

    /**
     * A disjunct of a next-state relation: an action, which guards may precede.
     *
     * @param choices the quantifiers around it, outermost first
     * @param formula the guards and the action
     * @param action the name of the action
     */
    public record Disjunct(List<Choice> choices, String formula, String action, List<String> arguments) {}

    SpecText(ModuleNode module) {
        this.module = module;
    }

    /** The names of all variables. */
    public List<String> variables() {
        return Arrays.stream(module.getVariableDecls())
                .map(variable -> variable.getName().toString())
                .toList();
    }

    /** The disjuncts of a definition; none if the spec does not have it. */
    public List<Disjunct> disjuncts(String name) {
        OpDefNode definition = module.getOpDef(name);
        List<Disjunct> found = new ArrayList<>();
        if (definition != null) {
            split(definition.getBody(), List.of(), found);
        }
        return found;
    }

    private static void split(SemanticNode formula, List<Choice> around, List<Disjunct> found) {
        if (!(formula instanceof OpApplNode application)) {
            return;
        }
        SemanticNode[] parts = application.getArgs();
        switch (application.getOperator().getName().toString()) {
            case "$DisjList", "\\lor" -> Arrays.stream(parts).forEach(part -> split(part, around, found));
            case "$BoundedExists" -> {
                List<Choice> choices = new ArrayList<>(around);
                for (int i = 0; i < application.getBdedQuantBounds().length; i++) {
                    if (application.isBdedQuantATuple()[i]) {
                        return;
                    }
                    String set = text(application.getBdedQuantBounds()[i].getTreeNode());
                    for (FormalParamNode variable : application.getBdedQuantSymbolLists()[i]) {
                        choices.add(new Choice(variable.getName().toString(), set));
                    }
                }
                split(parts[0], choices, found);
            }
            case "$ConjList", "\\land" -> {
                if (parts[parts.length - 1] instanceof OpApplNode action) {
                    found.add(disjunct(around, formula, action));
                }
            }
            default -> found.add(disjunct(around, formula, application));
        }
    }

    private static Disjunct disjunct(List<Choice> choices, SemanticNode formula, OpApplNode action) {
        return new Disjunct(
                choices,
                text(formula.getTreeNode()),
                action.getOperator().getName().toString(),
                Arrays.stream(action.getArgs())
                        .map(argument -> text(argument.getTreeNode()).strip())
                        .toList());
    }

    /** The source of an expression. Each token keeps its column, because bulleted lists depend on that. */
    private static String text(TreeNode node) {
        if (node.heirs().length > 0) {
            return Arrays.stream(node.heirs()).map(SpecText::text).collect(Collectors.joining());
        }
        // An optional part of the grammar that is absent has no token, but the name of its rule.
        return node.getKind() >= SyntaxTreeConstants.NULL_ID && node.getImage().startsWith("N_")
                ? ""
                : "\n" + " ".repeat(node.getLocation().beginColumn()) + node.getImage();
    }
}
