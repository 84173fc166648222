package dev.quorate.prover.isolated;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.value.Value;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.Location;
import tla2sany.st.SyntaxTreeConstants;
import tla2sany.st.TreeNode;

/** Reads a proof module with TLC's parser, and asks TLC's evaluator about its model. */
final class TlcReader implements Spec.Reader, Spec {
    private final Map<String, Optional<Expr>> definitions = new HashMap<>();
    private SpecEvaluator evaluator;
    private ModuleNode module;
    private Expander expander;

    @Override
    public Spec read(Model model, List<Path> library, Map<String, String> replacements) {
        library.forEach(TlcReader::refuseStandardNames);
        refuseStandardNames(model.module().getParent());
        evaluator = SpecEvaluator.read(model, library);
        ModuleNode root = evaluator.root();
        List<ModuleNode> proofs = Stream.concat(Stream.of(root), root.getExtendedModuleSet().stream())
                .filter(each -> each.getName().toString().endsWith(SUFFIX))
                .filter(each -> !each.getName().toString().startsWith("MC"))
                .toList();
        if (proofs.size() != 1) {
            throw new BadInputException("%s: %s must extend one module whose name ends in \"%s\", but extends %d"
                    .formatted(model, root.getName(), SUFFIX, proofs.size()));
        }
        module = proofs.get(0);
        Map<OpDefNode, OpDefNode> replaced = new HashMap<>();
        replacements.forEach((name, by) -> replaced.put(defined(module, name), defined(root, by)));
        expander = new Expander(Set.of(), replaced);
        expander = new Expander(hidden(replaced.keySet()), replaced);
        definitions.clear();
        return this;
    }

    /** The prover would give the operators of such a module their usual meaning, whatever its text says. */
    private static void refuseStandardNames(Path folder) {
        for (String name : Expander.STANDARD) {
            Path file = folder.resolve(name + ".tla");
            if (Files.exists(file)) {
                throw new BadInputException(file + " hides a standard module; give it another name");
            }
        }
    }

    private static OpDefNode defined(ModuleNode module, String name) {
        return Optional.ofNullable(module.getOpDef(name))
                .orElseThrow(() -> new BadInputException(module.getName() + " does not define " + name));
    }

    /** The definitions that {@code Hidden} names. The ASSUMEs about one would not hold for its replacement. */
    private Set<OpDefNode> hidden(Set<OpDefNode> replaced) {
        Set<OpDefNode> hidden = new HashSet<>();
        definition("Hidden").map(Expr::body).ifPresent(names -> {
            for (Expr name : names.is(Operator.SET) ? names.operands() : List.of(names)) {
                OpDefNode definition = name.is(Operator.LITERAL) && name.value() instanceof Value.Str
                        ? module.getOpDef(name.name())
                        : null;
                if (definition == null
                        || definition.getLevel() != LevelConstants.ConstantLevel
                        || usesVariable(definition, new HashSet<>())
                        || replaced.contains(definition)
                        || Arrays.stream(definition.getParams()).anyMatch(each -> each.getArity() > 0)) {
                    throw new BadInputException(
                            name.place()
                                    + ": Hidden must be a set of strings that name constant definitions, which no model replaces");
                }
                hidden.add(definition);
            }
        });
        return hidden;
    }

    /** The parser takes {@code 2 * x} for a constant, because the module Naturals says {@code a * b == TRUE}. */
    private static boolean usesVariable(SemanticNode node, Set<SemanticNode> seen) {
        if (node == null || !seen.add(node)) {
            return false;
        }
        SemanticNode operator = node instanceof OpApplNode application
                ? application.getOperator()
                : node instanceof OpArgNode argument ? argument.getOp() : null;
        return node.getKind() == ASTConstants.VariableDeclKind
                || usesVariable(operator, seen)
                || Stream.ofNullable(node.getChildren())
                        .flatMap(Arrays::stream)
                        .anyMatch(child -> usesVariable(child, seen));
    }

    @Override
    public String name() {
        return module.getName().toString();
    }

    @Override
    public List<String> variables() {
        return Arrays.stream(module.getVariableDecls())
                .map(each -> each.getName().toString())
                .sorted()
                .toList();
    }

    @Override
    public List<Assumption> assumptions() {
        return Arrays.stream(module.getAssumptions())
                .map(each -> new Assumption(expander.expand(each.getAssume()), text(each.getAssume())))
                .toList();
    }

    /** The source of a formula, in one line. */
    private static String text(SemanticNode node) {
        StringBuilder text = new StringBuilder();
        Location before = null;
        for (TreeNode token : tokens(node.getTreeNode()).toList()) {
            Location place = token.getLocation();
            boolean isApart = before != null
                    && (before.endLine() != place.beginLine() || before.endColumn() + 1 != place.beginColumn());
            text.append(isApart ? " " : "").append(token.getImage());
            before = place;
        }
        return text.toString();
    }

    /** An optional part of the grammar that is absent has no token, but the name of its rule. */
    private static Stream<TreeNode> tokens(TreeNode node) {
        return node.heirs().length > 0
                ? Arrays.stream(node.heirs()).flatMap(TlcReader::tokens)
                : Stream.of(node)
                        .filter(each -> each.getKind() < SyntaxTreeConstants.NULL_ID
                                || !each.getImage().startsWith("N_"));
    }

    @Override
    public Optional<Expr> definition(String name) {
        return definitions.computeIfAbsent(
                name,
                any -> Optional.ofNullable(module.getOpDef(name))
                        .filter(each -> each.getArity() == 0)
                        .map(expander::body));
    }

    @Override
    public synchronized boolean assumptionsHold() {
        return evaluator.assumptionsHold();
    }

    @Override
    public synchronized Optional<Value> value(String name, List<Value> arguments, Map<String, Value> state) {
        return attempt(() -> (state.isEmpty() ? evaluator.constant(name) : Optional.<Value>empty())
                .orElseGet(() -> TlcValues.toValue(evaluator
                        .definition(name)
                        .value(
                                evaluator.state(state),
                                arguments.stream().map(TlcMaker::of).toList()))));
    }

    @Override
    public synchronized Optional<List<Map<String, Value>>> initialStates() {
        return attempt(() -> values(evaluator.definition("Init").states()));
    }

    @Override
    public synchronized Optional<List<Map<String, Value>>> successors(Map<String, Value> state) {
        return attempt(() -> values(evaluator.definition("Next").successors(evaluator.state(state))));
    }

    /** The model may have more variables than the proof. */
    private List<Map<String, Value>> values(List<GraphState> states) {
        return states.stream()
                .map(state -> {
                    Map<String, Value> values = new TreeMap<>();
                    variables()
                            .forEach(name ->
                                    values.put(name, TlcValues.toValue(new GraphState.Variable(name).of(state))));
                    return values;
                })
                .toList();
    }

    /** TLC has no common class for its errors. */
    private static <T> Optional<T> attempt(Supplier<T> evaluation) {
        try {
            return Optional.of(evaluation.get());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }
}
