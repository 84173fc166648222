package tlc2.corrections;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tlc2.additions.KeptValues;
import tlc2.additions.NewKeywords;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.Coverage;
import tlc2.tool.impl.ModelConfig;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.impl.EvaluatingValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.MethodValue;

/** Follows the definitions that expressions use, also through instances and the overrides of the configuration. */
public final class Definitions {
    private Definitions() {}

    /** The expressions that a search evaluates, but for the initial predicate. */
    private static List<SemanticNode> ofSteps(Tool tool) {
        List<SemanticNode> roots = new ArrayList<>();
        Stream.of(
                        tool.getActions(),
                        tool.getInvariants(),
                        tool.getImpliedInits(),
                        tool.getImpliedActions(),
                        tool.getTemporals(),
                        tool.getImpliedTemporals())
                .flatMap(Arrays::stream)
                .forEach(action -> roots.add(action.pred));
        Stream.of(tool.getModelConstraints(), tool.getActionConstraints(), tool.getAssumptions())
                .forEach(expressions -> Collections.addAll(roots, expressions));
        Optional.ofNullable(tool.getNextStateSpec()).ifPresent(next -> roots.add(next.pred));
        // A property that was split has left its arguments and substitutions in contexts.
        names(tool.getModelConfig().getProperties()).stream()
                .map(tool.getRootModule()::getOpDef)
                .filter(Objects::nonNull)
                .forEach(roots::add);
        return roots;
    }

    private static List<SemanticNode> ofStart(Tool tool) {
        return IntStream.range(0, tool.getInitStateSpec().size())
                .<SemanticNode>mapToObj(i -> tool.getInitStateSpec().elementAt(i).pred)
                .toList();
    }

    /** Whether the last search has used random values. Those that TLC draws for unused definitions do not count. */
    public static boolean wasRandom() {
        return Coverage.withRandomValues()
                .filter(tool -> {
                    List<SemanticNode> roots = ofSteps(tool);
                    roots.addAll(ofStart(tool));
                    ModelConfig model = tool.getModelConfig();
                    // TLC has evaluated and dropped those that are constant.
                    Stream.of(
                                    model.getOverrides().values(),
                                    NewKeywords.postconditions(),
                                    names(model.getInvariants()),
                                    names(model.getConstraints()))
                            .flatMap(Collection::stream)
                            .forEach(name -> roots.add(tool.getRootModule().getOpDef(name)));
                    roots.add(tool.getViewSpec());
                    roots.removeIf(Objects::isNull);
                    return usesRandom(tool, roots);
                })
                .isPresent();
    }

    private static List<String> names(Vect<?> section) {
        return IntStream.range(0, section.size())
                .mapToObj(i -> section.elementAt(i).toString())
                .toList();
    }

    /** Whether some expressions draw random values, directly or not. */
    public static boolean usesRandom(Tool tool, List<SemanticNode> expressions) {
        return usesRandom(tool, expressions, node -> false);
    }

    /** Whether they do so outside the skipped parts. */
    public static boolean usesRandom(Tool tool, List<SemanticNode> expressions, Predicate<SemanticNode> isSkipped) {
        List<SemanticNode> parts = new ArrayList<>();
        visit(tool, expressions, isSkipped, parts::add);
        return parts.stream()
                .anyMatch(
                        part -> part instanceof SymbolNode symbol && draws(tool.lookup(symbol, Context.Empty, false)));
    }

    /** Whether the meaning of a name is one of TLC's random operators. */
    public static boolean draws(Object meaning) {
        return meaning instanceof MethodValue java && isRandom(methodOf(java));
    }

    private static boolean isRandom(Method method) {
        return method.getDeclaringClass().getName().startsWith("tlc2.module.")
                && method.getName().startsWith("Random");
    }

    /** Whether this is Java code of ours that only keeps TLC from splitting a guard. It means just what the definition does. */
    public static boolean followsItsDefinition(Object meaning) {
        return meaning instanceof MethodValue java
                && methodOf(java).getDeclaringClass().getName().equals("tlc2.additions.CollectionOperators")
                && Set.of("contains", "isInjective").contains(methodOf(java).getName());
    }

    private static Method methodOf(MethodValue operator) {
        try {
            Field field = MethodValue.class.getDeclaredField("md");
            field.setAccessible(true);
            return (Method) field.get(operator);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot read its operators", e);
        }
    }

    /**
     * Whether an expression reads a variable, or asks TLC about its search. TLC's own estimate takes each parameter for a variable
     * that has the name of one.
     */
    public static boolean dependsOnState(Tool tool, SemanticNode expression, Context context) {
        return tool.getLevelBound(expression, context, tool.getId()) != LevelConstants.ConstantLevel
                && namesState(tool, expression, context);
    }

    /** Like {@link #dependsOnState}, but it does not ask for the estimate first. */
    public static boolean namesState(Tool tool, SemanticNode expression, Context context) {
        return usedBy(tool, List.of(expression)).stream()
                .anyMatch(symbol -> context.lookup(symbol) instanceof OpDefNode
                        || readsState(tool, tool.lookup(symbol, context, false)));
    }

    private static boolean readsState(Tool tool, Object meaning) {
        return (meaning instanceof OpDeclNode name && name.getKind() == ASTConstants.VariableDeclKind)
                || (meaning instanceof LazyValue lazy && dependsOnState(tool, lazy.expr, lazy.con))
                || needsSearch(meaning);
    }

    /** Whether an expression uses an operator such as {@code TLCGet}. */
    public static boolean asksAboutSearch(Tool tool, SemanticNode expression) {
        return usedBy(tool, List.of(expression)).stream()
                .anyMatch(name -> needsSearch(tool.lookup(name, Context.Empty, false)));
    }

    private static boolean needsSearch(Object meaning) {
        return (meaning instanceof EvaluatingValue own && own.getMinLevel() > 0)
                || (meaning instanceof MethodValue java && java.getMinLevel() > 0);
    }

    /** All operators, constants and variables that some expressions use, directly or not. */
    public static List<SymbolNode> usedBy(Tool tool, List<? extends SemanticNode> expressions) {
        List<SymbolNode> used = new ArrayList<>();
        visit(tool, expressions, node -> {
            if (node instanceof SymbolNode symbol) {
                used.add(symbol);
            }
        });
        return used;
    }

    /** Visits all parts of some expressions, and of the definitions that they use. Each symbol is visited once. */
    public static void visit(Tool tool, List<? extends SemanticNode> expressions, Consumer<SemanticNode> visitor) {
        visit(tool, expressions, node -> false, visitor);
    }

    /** The same, but for the skipped parts and all that only they use. */
    private static void visit(
            Tool tool,
            List<? extends SemanticNode> expressions,
            Predicate<SemanticNode> isSkipped,
            Consumer<SemanticNode> visitor) {
        Set<SemanticNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<SemanticNode> todo = new ArrayDeque<>(expressions);
        while (!todo.isEmpty()) {
            SemanticNode node = todo.pop();
            if (isSkipped.test(node)) {
                continue;
            }
            if (!(node instanceof SymbolNode symbol)) {
                visitor.accept(node);
                parts(node).filter(Objects::nonNull).forEach(todo::push);
            } else if (seen.add(symbol)) {
                visitor.accept(symbol);
                meanings(tool, symbol).filter(Objects::nonNull).forEach(todo::push);
            }
        }
    }

    private static Stream<SemanticNode> parts(SemanticNode expression) {
        if (expression instanceof OpArgNode argument) {
            return Stream.of(argument.getOp());
        } else if (expression instanceof AtNode) {
            return Stream.of(ToolGlobals.EXCEPT_AT);
        }
        SemanticNode[] children = expression.getChildren();
        return Stream.concat(
                Stream.of(expression instanceof OpApplNode application ? application.getOperator() : null),
                children == null ? Stream.empty() : Arrays.stream(children));
    }

    /** Includes the text of a constant definition that TLC has already evaluated. */
    private static Stream<SemanticNode> meanings(Tool tool, SymbolNode symbol) {
        Object meaning = tool.lookup(symbol, Context.Empty, false);
        if (meaning instanceof MethodValue) {
            return Stream.empty();
        } else if (meaning instanceof SymbolNode override && !override.equals(symbol)) {
            return Stream.of(override);
        } else if (symbol instanceof ThmOrAssumpDefNode theorem) {
            return Stream.of(theorem.getBody());
        }
        return Stream.of(
                symbol instanceof OpDefNode definition ? definition.getBody() : null,
                KeptValues.of(symbol).orElse(null));
    }
}
