package dev.quorate.prover.isolated;

import dev.quorate.checker.value.Value;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tla2sany.st.Location;

/**
 * Turns the parser's tree into an {@link Expr}. It puts in the definitions, and rewrites many operators with a few.
 *
 * @param declared the constants and variables of the root module
 * @param hidden the constant definitions that stay unexpanded
 * @param replacements the definitions that take the place of others
 * @param known the values that take the place of some expressions and constants
 * @param isNative whether TLC runs Java code in the place of a body. Its text may then be a mere stand-in
 */
record Expander(
        Set<OpDeclNode> declared,
        Set<OpDefNode> hidden,
        Map<SymbolNode, OpDefNode> replacements,
        Function<SemanticNode, Optional<Value>> known,
        Predicate<SemanticNode> isNative) {
    static final Set<String> STANDARD = Set.of("Naturals", "Integers", "Reals", "Sequences", "FiniteSets", "TLC");

    /** Of the operators that TLC implements in Java, these have their true definitions. */
    private static final Set<String> FAITHFUL = Set.of(":>", "@@", "Print", "PrintT");

    private static final Object AT = new Object();

    /** What a name stands for: an expression, or an operator that makes one of its arguments. */
    private interface Meaning extends Function<List<Meaning>, Expr> {
        static Meaning of(Expr value) {
            return arguments -> value;
        }

        default Expr value() {
            return apply(List.of());
        }
    }

    /** The names in scope. Those of constants and variables are there only inside an INSTANCE. */
    private record Scope(Object name, Meaning meaning, Scope outer) {
        static final Scope EMPTY = new Scope(null, null, null);

        Scope with(Object inner, Meaning value) {
            return new Scope(inner, value, this);
        }

        @SuppressWarnings("ReferenceEquality")
        Optional<Meaning> find(Object wanted) {
            return outer == null ? Optional.empty() : name == wanted ? Optional.of(meaning) : outer.find(wanted);
        }

        boolean isInInstance() {
            return outer != null && (name instanceof OpDeclNode || outer.isInInstance());
        }
    }

    Expr expand(SemanticNode node) {
        return expand(node, Scope.EMPTY);
    }

    /** A use of a name without parameters. */
    Expr use(SymbolNode symbol) {
        return meaning(symbol, Scope.EMPTY, placeOf(symbol)).value();
    }

    /** The body of a definition without parameters. */
    Expr body(OpDefNode definition) {
        OpDefNode meant = replacements.getOrDefault(definition, definition);
        return isStandIn(meant)
                ? placeOf(definition).unknown(meant.getName() + " in this place")
                : expand(meant.getBody());
    }

    private boolean isStandIn(OpDefNode definition) {
        return isBuiltIn(definition.getBody()) || isNative.test(withoutInstances(definition.getBody()));
    }

    private Expr expand(SemanticNode node, Scope scope) {
        Rewriter here = placeOf(node);
        Optional<Value> value = scope.isInInstance() ? Optional.empty() : known.apply(node);
        if (value.isPresent()) {
            return here.literal(value.get());
        }
        return switch (node) {
            case NumeralNode number when number.useVal() -> here.literal(Value.of(number.val()));
            case StringNode string -> here.literal(Value.of(string.getRep().toString()));
            case AtNode _ -> scope.find(AT).orElseThrow().value();
            case LabelNode label -> expand(label.getBody(), scope);
            case LetInNode let -> {
                Scope inner = scope;
                for (OpDefNode definition : let.getLets()) {
                    Meaning meaning = defined(definition, inner, here);
                    inner = inner.with(definition, definition.getArity() == 0 ? Meaning.of(meaning.value()) : meaning);
                }
                yield expand(let.getBody(), inner);
            }
            case SubstInNode instance -> expand(instance.getBody(), inside(instance, scope, here));
            case OpApplNode application -> application(application, scope, here);
            default -> here.unknown("this expression");
        };
    }

    private Scope inside(SubstInNode instance, Scope scope, Rewriter here) {
        Scope inner = scope;
        for (Subst substitution : instance.getSubsts()) {
            inner = inner.with(substitution.getOp(), argument(substitution.getExpr(), scope, here));
        }
        return inner;
    }

    /** A formula of a module, as it reads in an INSTANCE of that module. */
    Expr expandInside(SubstInNode instance, SemanticNode node) {
        return expand(node, inside(instance, Scope.EMPTY, placeOf(instance)));
    }

    static Rewriter placeOf(SemanticNode node) {
        Location at = node.getLocation();
        return new Rewriter(at.source() + ".tla:" + at.beginLine() + ":" + at.beginColumn());
    }

    private Expr application(OpApplNode node, Scope scope, Rewriter here) {
        String name = node.getOperator().getName().toString();
        if (name.equals("$Except")) {
            Expr function = expand(node.getArgs()[0], scope);
            for (int i = 1; i < node.getArgs().length; i++) {
                ExprOrOpArgNode[] pair = parts(node.getArgs()[i]);
                function = except(function, expandAll(parts(pair[0]), scope), pair[1], scope, here);
            }
            return function;
        } else if (Set.of("$Case", "$RcdConstructor", "$SetOfRcds").contains(name)) {
            List<Expr> pairs = new ArrayList<>();
            Arrays.stream(node.getArgs()).forEach(pair -> pairs.addAll(expandAll(parts(pair), scope)));
            return here.builtIn(name, pairs);
        } else if (name.startsWith("$") && node.getBdedQuantBounds() != null && node.getBdedQuantBounds().length > 0) {
            return Operator.named(name)
                    .map(operator -> binder(operator, node, scope, here))
                    .orElseGet(() -> here.unknown("a recursive function"));
        }
        return meaning(node.getOperator(), scope, here)
                .apply(Arrays.stream(node.getArgs())
                        .map(argument -> argument(argument, scope, here))
                        .toList());
    }

    private static ExprOrOpArgNode[] parts(SemanticNode node) {
        return ((OpApplNode) node).getArgs();
    }

    /** The OTHER of a CASE has no condition, and is left out. */
    private List<Expr> expandAll(ExprOrOpArgNode[] nodes, Scope scope) {
        return Arrays.stream(nodes)
                .filter(node -> node != null)
                .map(node -> expand(node, scope))
                .toList();
    }

    private Expr except(Expr function, List<Expr> path, SemanticNode value, Scope scope, Rewriter here) {
        if (path.isEmpty()) {
            return expand(value, scope.with(AT, Meaning.of(function)));
        }
        Expr old = here.of(Operator.APPLY, function, path.get(0));
        return here.of(
                Operator.EXCEPT, function, path.get(0), except(old, path.subList(1, path.size()), value, scope, here));
    }

    /** One name, or a tuple of names, that ranges over a set. */
    private record Binding(List<FormalParamNode> names, boolean isTuple, Expr set) {
        String name() {
            String all = names.stream().map(each -> each.getName().toString()).collect(Collectors.joining(", "));
            return isTuple ? "<<" + all + ">>" : all;
        }

        Scope bind(Expr element, Scope outer, Rewriter here) {
            Scope inner = outer;
            for (int i = 0; i < names.size(); i++) {
                inner = inner.with(names.get(i), Meaning.of(isTuple ? here.part(element, i) : element));
            }
            return inner;
        }
    }

    private List<Binding> bindings(OpApplNode node, Scope scope) {
        List<Binding> all = new ArrayList<>();
        for (int i = 0; i < node.getBdedQuantBounds().length; i++) {
            Expr set = expand(node.getBdedQuantBounds()[i], scope);
            List<FormalParamNode> names = List.of(node.getBdedQuantSymbolLists()[i]);
            if (node.isBdedQuantATuple()[i]) {
                all.add(new Binding(names, true, placeOf(node).ofTuples(set, names.size())));
            } else {
                names.forEach(name -> all.add(new Binding(List.of(name), false, set)));
            }
        }
        return all;
    }

    private Expr binder(Operator operator, OpApplNode node, Scope scope, Rewriter here) {
        List<Binding> bindings = bindings(node, scope);
        List<Expr> sets = bindings.stream().map(Binding::set).toList();
        List<Expr> names = bindings.stream()
                .map(each -> here.named(Operator.BOUND, each.name(), List.of()))
                .toList();
        boolean hasSeveralArguments = operator == Operator.FUNCTION && names.size() > 1;
        Scope inner = scope;
        for (int i = 0; i < names.size(); i++) {
            inner = bindings.get(i).bind(hasSeveralArguments ? here.part(names.get(0), i) : names.get(i), inner, here);
        }
        Expr body = expand(node.getArgs()[0], inner);
        if (hasSeveralArguments) {
            return here.of(operator, names.get(0), here.named(Operator.PRODUCT, "", sets), body);
        }
        for (int i = names.size() - 1; i >= 0; i--) {
            body = here.of(operator, names.get(i), sets.get(i), body);
            body = operator == Operator.MAP && i < names.size() - 1 ? here.of(Operator.FLATTEN, body) : body;
        }
        return body;
    }

    private Meaning argument(ExprOrOpArgNode node, Scope scope, Rewriter here) {
        return node instanceof OpArgNode operator
                ? meaning(operator.getOp(), scope, here)
                : Meaning.of(expand(node, scope));
    }

    private Meaning meaning(SymbolNode symbol, Scope scope, Rewriter here) {
        String name = symbol.getName().toString();
        Optional<Value> value = scope.isInInstance() ? Optional.empty() : known.apply(symbol);
        if (scope.find(symbol).isPresent()) {
            return scope.find(symbol).get();
        } else if (value.isPresent()) {
            return Meaning.of(here.literal(value.get()));
        } else if (symbol instanceof OpDeclNode && replacements.containsKey(symbol)) {
            return meaning(replacements.get(symbol), Scope.EMPTY, here);
        } else if (symbol instanceof OpDeclNode && !declared.contains(symbol)) {
            return arguments -> here.unknown(name + " inside a module that is nested in an INSTANCE");
        } else if (symbol instanceof OpDeclNode || (hidden.contains(symbol) && !scope.isInInstance())) {
            Operator operator =
                    symbol.getLevel() == LevelConstants.ConstantLevel ? Operator.CONSTANT : Operator.VARIABLE;
            return arguments -> here.named(operator, name, values(arguments));
        } else if (symbol instanceof ThmOrAssumpDefNode statement && statement.getArity() == 0) {
            return arguments -> expand(statement.getBody(), scope);
        } else if (!(symbol instanceof OpDefNode definition)) {
            return arguments -> here.unknown(name);
        } else if (replacements.containsKey(definition) && scope.isInInstance()) {
            // TLC applies the instance's substitutions to some names in the replacement, and not to others.
            return arguments -> here.unknown(name + " inside an INSTANCE, when the model replaces it");
        } else if (replacements.containsKey(definition)) {
            OpDefNode meant = replacements.get(definition);
            return isStandIn(meant)
                    ? arguments -> here.unknown(meant.getName() + " as a replacement; give it a definition of your own")
                    : defined(meant, scope, here);
        } else if (FAITHFUL.contains(name) && isBuiltIn(definition.getBody())) {
            return defined(definition, scope, here);
        } else if (isBuiltIn(definition.getBody())) {
            return arguments ->
                    Arrays.stream(definition.getParams() == null ? new FormalParamNode[0] : definition.getParams())
                                    .anyMatch(parameter -> parameter.getArity() > 0)
                            ? here.unknown(name)
                            : here.builtIn(name, values(arguments));

        } else if (isNative.test(withoutInstances(definition.getBody()))) {
            return arguments -> here.unknown(name + ", which TLC computes in Java");
        } else {
            return defined(definition, scope, here);
        }
    }

    /** The standard modules have stand-ins, such as {@code Nat == {}}. An INSTANCE must not bring them in. */
    private static boolean isBuiltIn(SemanticNode body) {
        return body == null
                || STANDARD.contains(withoutInstances(body).getLocation().source());
    }

    static SemanticNode withoutInstances(SemanticNode body) {
        return body instanceof SubstInNode instance ? withoutInstances(instance.getBody()) : body;
    }

    private Meaning defined(OpDefNode definition, Scope scope, Rewriter here) {
        String name = definition.getName().toString();
        return arguments -> {
            if (definition.getInRecursive()) {
                return here.unknown("the recursive operator " + name);
            }
            Scope inner = scope;
            for (int i = 0; i < arguments.size(); i++) {
                inner = inner.with(definition.getParams()[i], arguments.get(i));
            }
            return here.named(Operator.DEFINITION, name, List.of(expand(definition.getBody(), inner)));
        };
    }

    private static List<Expr> values(List<Meaning> arguments) {
        return arguments.stream().map(Meaning::value).toList();
    }
}
