package dev.quorate.checker.isolated;

import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Expression;
import dev.quorate.checker.compiler.syntax.Expression.Application;
import dev.quorate.checker.compiler.syntax.Expression.Bound;
import dev.quorate.checker.compiler.syntax.Expression.Substitution;
import dev.quorate.checker.compiler.syntax.Expression.Unusable;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.syntax.Symbol;
import dev.quorate.checker.compiler.syntax.Symbol.Name;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.APSubstInNode;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.DecimalNode;
import tla2sany.semantic.ExternalModuleTable;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tla2sany.st.Location;
import tla2sany.st.TreeNode;

/** Copies SANY's trees into ours. */
final class SpecTrees {
    private final ExternalModuleTable table;
    private final IdentityHashMap<SemanticNode, Symbol> symbols = new IdentityHashMap<>();

    /** A definition shares its body with its copies in instances, so replacing the body affects them all. */
    private final IdentityHashMap<SemanticNode, Expression> expressions = new IdentityHashMap<>();

    private final IdentityHashMap<Subst[], List<Substitution>> instances = new IdentityHashMap<>();
    private final List<Definition> definitions = new ArrayList<>();
    private final BitSet variables = new BitSet();
    private int nextId = Definition.BINDS_A_STATE + 1;

    SpecTrees(ExternalModuleTable table) {
        this.table = table;
    }

    Modules modules(List<String> names, int builtinNames, List<String> warnings) {
        Map<String, Map<String, Definition>> byModule = new HashMap<>();
        Map<String, String> signatures = new HashMap<>();
        for (ModuleNode module : table.getModuleNodes()) {
            String name = module.getName().toString();
            Map<String, Definition> visible = new HashMap<>();
            Stream.<SymbolNode>concat(Stream.of(module.getOpDefs()), Stream.of(module.getThmOrAssDefs()))
                    .forEach(node -> visible.put(node.getName().toString(), (Definition) symbol(node)));
            byModule.put(name, visible);
            if (Modules.PUBLISHED.contains(name)) {
                addSignatures(module, signatures);
            }
        }
        ModuleNode root = table.getRootModule();
        List<Modules.Assumption> assumptions = Stream.of(root.getAssumptions())
                .filter(node -> !node.getIsAxiom())
                .map(node -> new Modules.Assumption(
                        Optional.ofNullable(node.getDef())
                                .map(named -> named.getName().toString()),
                        expression(node.getAssume()),
                        place(node.getAssume())))
                .toList();
        Definition.findFreeNames(definitions);
        return new Modules(
                root.getName().toString(),
                names(root.getConstantDecls()),
                names(root.getVariableDecls()),
                assumptions,
                byModule,
                signatures,
                variables,
                names,
                builtinNames,
                warnings);
    }

    private List<Name> names(SymbolNode[] nodes) {
        return nodes == null
                ? List.of()
                : Stream.of(nodes).map(node -> (Name) symbol(node)).toList();
    }

    private Symbol symbol(SymbolNode node) {
        Symbol known = symbols.get(node);
        String name = node.getName().toString();
        if (known != null) {
            return known;
        } else if (node.getKind() == ASTConstants.BuiltInKind) {
            symbols.put(node, new Symbol.Builtin(name));
        } else if (node instanceof OpDefNode operator) {
            define(node, operator.getParams(), operator.getBody(), operator.getInRecursive());
        } else if (node instanceof ThmOrAssumpDefNode theorem) {
            define(node, theorem.getParams(), theorem.getBody(), false);
        } else {
            boolean isVariable = node.getKind() == ASTConstants.VariableDeclKind;
            variables.set(nextId, isVariable);
            symbols.put(node, new Name(name, nextId++, node.getArity(), isVariable));
        }
        return symbols.get(node);
    }

    private void define(SymbolNode node, FormalParamNode[] parameters, SemanticNode body, boolean isRecursive) {
        boolean isAction = node.level == LevelConstants.ActionLevel;
        Definition definition =
                new Definition(node.getName().toString(), names(parameters), place(node), isRecursive, isAction);
        symbols.put(node, definition);
        if (body != null) {
            definition.setBody(expression(body));
        }
        definitions.add(definition);
    }

    /** A name that SANY has no symbol for. */
    private Name nameFor(SemanticNode node, String name) {
        return (Name) symbols.computeIfAbsent(node, _ -> new Name(name, nextId++, 0, false));
    }

    private Expression expression(SemanticNode node) {
        Expression known = expressions.get(node);
        if (known == null) {
            Expression made = copy(node);
            // A recursive definition may have led here again.
            known = expressions.computeIfAbsent(node, _ -> made);
        }
        return known;
    }

    private Expression copy(SemanticNode node) {
        return switch (node) {
            case NumeralNode number when number.useVal() -> new Expression.Literal(Value.of(number.val()));
            case NumeralNode _ -> new Unusable("a number that does not fit into 32 bits", place(node));
            case DecimalNode _ -> new Unusable("a real number", place(node));
            case StringNode string ->
                new Expression.Literal(Value.of(string.getRep().toString()));
            case LabelNode label -> expression(label.getBody());
            case AtNode at -> new Application(nameFor(at.getExceptComponentRef(), "@"), List.of(), place(node));
            case OpArgNode argument -> new Expression.OperatorArgument(symbol(argument.getOp()));
            case LetInNode let -> {
                Name mark = nameFor(let, "LET");
                Stream.of(let.getLets()).forEach(local -> ((Definition) symbol(local)).setLet(mark));
                yield new Expression.Let(mark, expression(let.getBody()));
            }
            case SubstInNode instance -> instance(instance.getSubsts(), instance.getBody());
            case APSubstInNode instance -> instance(instance.getSubsts(), instance.getBody());
            case OpApplNode application -> application(application);
            default -> new Unusable("a step below a THEOREM", place(node));
        };
    }

    private Expression instance(Subst[] substitutions, SemanticNode body) {
        if (!instances.containsKey(substitutions)) {
            instances.put(
                    substitutions,
                    Stream.of(substitutions)
                            .map(each -> new Substitution((Name) symbol(each.getOp()), expression(each.getExpr())))
                            .toList());
        }
        return new Expression.Instance(instances.get(substitutions), expression(body));
    }

    private Expression application(OpApplNode node) {
        Symbol operator = symbol(node.getOperator());
        Stream<SemanticNode> arguments = Stream.of(node.getArgs());
        if (operator.name().equals("..")
                && node.getArgs()[0] instanceof OpApplNode first
                && first.getOperator().getName().equals("SUBSET")) {
            // The bundled parser binds SUBSET more tightly than TLA+ does.
            return new Unusable(
                    "SUBSET a..b, which the parser reads as (SUBSET a)..b; write SUBSET (a..b)", place(node));
        }
        return switch (operator instanceof Symbol.Builtin ? operator.name() : "") {
            case "$BoundedExists",
                    "$BoundedForall",
                    "$BoundedChoose",
                    "$SubsetOf",
                    "$SetOfAll",
                    "$FcnConstructor",
                    "$NonRecursiveFcnSpec",
                    "$RecursiveFcnSpec" -> binder(operator.name(), node);
            case "$UnboundedExists", "$UnboundedForall", "$UnboundedChoose", "$TemporalExists", "$TemporalForall" ->
                new Application(operator, List.of(), place(node));
            case "$Except" -> except(node);
            case "$RcdConstructor", "$SetOfRcds", "$Case" ->
                new Application(operator, expressions(arguments.flatMap(pair -> Stream.of(parts(pair)))), place(node));
            default -> new Application(operator, expressions(arguments), place(node));
        };
    }

    /** The condition of OTHER is null. */
    private List<Expression> expressions(Stream<SemanticNode> nodes) {
        return nodes.map(node -> node == null ? new Expression.Literal(Value.of(true)) : expression(node))
                .toList();
    }

    private Expression binder(String form, OpApplNode node) {
        List<Bound> bounds = new ArrayList<>();
        for (int i = 0; i < node.getBdedQuantBounds().length; i++) {
            Expression set = expression(node.getBdedQuantBounds()[i]);
            List<Name> names = names(node.getBdedQuantSymbolLists()[i]);
            if (node.isBdedQuantATuple()[i]) {
                bounds.add(new Bound(names, true, set));
            } else {
                names.forEach(name -> bounds.add(new Bound(List.of(name), false, set)));
            }
        }
        Name self = form.equals("$RecursiveFcnSpec") ? (Name) symbol(node.getUnbdedQuantSymbols()[0]) : null;
        return new Expression.Binder(form, bounds, expression(node.getArgs()[0]), self, place(node));
    }

    private Expression except(OpApplNode node) {
        Expression result = expression(node.getArgs()[0]);
        for (int i = 1; i < node.getArgs().length; i++) {
            SemanticNode change = node.getArgs()[i];
            List<Expression> path = expressions(Stream.of(parts(parts(change)[0])));
            result = new Expression.Except(
                    result, path, nameFor(change, "@"), expression(parts(change)[1]), place(node));
        }
        return result;
    }

    private static SemanticNode[] parts(SemanticNode node) {
        return ((OpApplNode) node).getArgs();
    }

    private static Place place(SemanticNode node) {
        Location location = node.getLocation();
        return location.beginLine() <= 0
                ? Place.NOWHERE
                : new Place(location.source(), location.beginLine(), location.beginColumn());
    }

    private static void addSignatures(ModuleNode module, Map<String, String> signatures) {
        Map<String, OpDefNode> visible = new HashMap<>();
        for (OpDefNode definition : module.getOpDefs()) {
            if (!Modules.STANDARD.contains(place(definition.getSource()).module())) {
                visible.putIfAbsent(definition.getName().toString(), definition);
            }
        }
        visible.forEach((name, definition) -> {
            String form = definition.getBody() instanceof OpApplNode body
                    ? "" + body.getOperator().getName()
                    : "";
            String signature = switch (form) {
                case "TRUE" -> "TRUE";
                case "$UnboundedChoose" -> "";
                default ->
                    "%08x"
                            .formatted(text(definition.getTreeNode(), visible, new HashSet<>(Set.of(name)))
                                    .hashCode());
            };
            signatures.put(module.getName() + "!" + name, signature);
        });
    }

    /** Without comments and layout. Each definition follows its first use. */
    private static String text(TreeNode tree, Map<String, OpDefNode> visible, Set<String> seen) {
        if (tree.heirs().length > 0) {
            return Stream.of(tree.heirs())
                    .map(part -> text(part, visible, seen))
                    .collect(Collectors.joining(" ", "(", ")"));
        }
        String word = tree.getImage();
        OpDefNode used = visible.get(word);
        return used != null && seen.add(word) ? word + text(used.getSource().getTreeNode(), visible, seen) : word;
    }
}
