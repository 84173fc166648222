package dev.quorate.prover.isolated;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.value.Value;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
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
import tla2sany.st.Location;
import tla2sany.st.SyntaxTreeConstants;
import tla2sany.st.TreeNode;
import tlc2.tool.TLCState;
import tlc2.tool.impl.ModelConfig;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.StringValue;
import util.UniqueString;

/** Reads a module with TLC's parser, and asks TLC's evaluator about its model. */
final class TlcReader implements Spec.Reader, Spec {
    private static final Set<String> ABOUT_STEPS =
            Set.of("'", "UNCHANGED", "$SquareAct", "$AngleAct", "ENABLED", "\\cdot");

    /** TLC's operators that can have another value each time, like a variable. */
    private static final Set<String> CHANGING = Set.of(
            "RandomElement",
            "RandomSubset",
            "RandomSetOfSubsets",
            "RandomSubsetSet",
            "TLCGet",
            "TLCGetOrDefault",
            "JavaTime");

    private final Map<String, Optional<Expr>> definitions = new HashMap<>();
    private final Map<SymbolNode, OpDefNode> replaced = new HashMap<>();
    private final Set<OpDefNode> hidden = new HashSet<>();
    private Optional<Base> base = Optional.empty();
    private SpecEvaluator evaluator;
    private ModuleNode module;
    private Expander expander;

    @Override
    public Spec read(Model model, List<Path> library, Map<String, String> replacements) {
        ModuleNode root = open(model, library);
        List<ModuleNode> proofs = Stream.concat(Stream.of(root), root.getExtendedModuleSet().stream())
                .filter(each -> each.getName().toString().endsWith(SUFFIX))
                .filter(each -> !each.getName().toString().startsWith("MC"))
                .toList();
        if (proofs.size() != 1) {
            throw new BadInputException("%s: %s must extend one module whose name ends in \"%s\", but extends %d"
                    .formatted(model, root.getName(), SUFFIX, proofs.size()));
        }
        for (OpDefNode each : proofs.get(0).getOpDefs()) {
            if (each.getName().equals("StepSafety") && each.getArity() > 0) {
                throw new BadInputException("StepSafety must have no parameters");
            }
            OpDefNode checked = root.getOpDef(each.getName());
            if (each.isLocal() && checked != null && !checked.getBody().equals(each.getBody())) {
                throw new BadInputException("a name has two meanings: " + each.getName());
            }
        }
        replacements.forEach((name, by) -> replaced.put(defined(proofs.get(0), name), defined(root, by)));
        choose(proofs.get(0));
        hide();
        definitions.clear();
        base = Optional.ofNullable(module.getOpDef("Base!Inductive")).map(this::base);
        if (new ModuleTexts(model.module(), library).hasFollowing()) {
            throw new BadInputException(
                    name() + ": a proof needs one module in each file, or another layer could read other ones");
        }
        return this;
    }

    @Override
    public Spec readPlain(Model model, List<Path> library) {
        choose(open(model, library));
        return this;
    }

    private ModuleNode open(Model model, List<Path> library) {
        ModuleFiles files = new ModuleFiles(model.module(), library);
        refuseOtherMeanings(files);
        evaluator = SpecEvaluator.read(model, library);
        // The parser keeps the first of two definitions. A layer could so take its steps and its facts from two bases.
        var parsed = evaluator.tool().getSpecProcessor().getSpecObj();
        for (String warning : Stream.of(parsed.getSemanticErrors(), parsed.getGlobalContextErrors())
                .flatMap(each -> Stream.of(each.getWarnings()))
                .toList()) {
            if (warning.contains("Multiple declarations") || warning.contains("conflicts with")) {
                throw new BadInputException(
                        "a name has two meanings: " + warning.strip().replaceAll("\\s+", " "));
            }
        }
        ModuleNode[] modules =
                evaluator.tool().getSpecProcessor().getModuleTbl().getModuleNodes();
        for (ModuleNode each : modules) {
            // The parser must have read no file that was not examined.
            if (!files.find(each.getName().toString()).stream().allMatch(files.all()::contains)) {
                throw new BadInputException("put a space before the INSTANCE of " + each.getName());
            }
        }
        refuseNestingInInstances(modules);
        return evaluator.root();
    }

    private static void refuseNestingInInstances(ModuleNode[] modules) {
        for (ModuleNode each : modules) {
            refuseNestingInInstances(each.getInnerModules());
            if (each.isInstantiated() && each.getInnerModules().length > 0) {
                // The parser lets their definitions escape the substitution.
                throw new BadInputException(
                        each.getName() + ": the prover knows no module that is nested in an INSTANCE");
            }
        }
    }

    private void choose(ModuleNode chosen) {
        module = chosen;
        evaluator.tool().getModelConfig().getOverrides().forEach((name, by) -> {
            OpDefNode old = module.getOpDef(name);
            boolean readsState = usesVariable(evaluator.root().getOpDef(by));
            if (old != null && (readsState || usesVariable(old))) {
                if (old.getBody() instanceof SubstInNode) {
                    throw new BadInputException(name + " <- " + by + ": " + name
                            + " comes from an INSTANCE, whose other definitions would not see this");
                }
                replaced.put(old, defined(evaluator.root(), by));
            } else if (readsState && evaluator.root().getOpDef(name) == null) {
                throw new BadInputException(
                        name + " <- " + by + ": the prover needs a constant in the place of a constant");
            }
        });
        refuseActionsInModules();
        outsiders().forEach(hidden::add);
        int tool = evaluator.tool().getId();
        Set<OpDeclNode> declared = new HashSet<>(List.of(evaluator.root().getVariableDecls()));
        declared.addAll(List.of(evaluator.root().getConstantDecls()));
        expander = new Expander(
                declared,
                hidden,
                replaced,
                any -> Optional.empty(),
                body -> body.getToolObject(tool) instanceof OpValue);
    }

    private void refuseActionsInModules() {
        Map<?, ?> byModule = evaluator.tool().getModelConfig().getModOverrides();
        byModule.forEach((inner, changes) -> ((Map<?, ?>) changes).forEach((name, by) -> {
            ModuleNode changed = evaluator
                    .tool()
                    .getSpecProcessor()
                    .getModuleTbl()
                    .getModuleNode(UniqueString.uniqueStringOf(inner.toString()));
            if (changed == null
                    || usesVariable(changed.getOpDef(name.toString()))
                    || usesVariable(evaluator.root().getOpDef(by.toString()))) {
                throw new BadInputException(
                        "%s <- [%s] %s: the prover cannot replace a definition with variables inside a module"
                                .formatted(name, inner, by));
            }
        }));
    }

    /** The definitions of the form {@code CHOOSE x : x \notin S}. No set has all values, so each is a constant outside S. */
    private Stream<OpDefNode> outsiders() {
        Set<Object> sets = new HashSet<>();
        return Arrays.stream(module.getOpDefs())
                .filter(each -> each.getArity() == 0 && excluded(each).isPresent())
                .filter(each -> !usesVariable(each) && !replaced.containsKey(each))
                // Two with the same set are equal, but a model gives them different values.
                .filter(each -> sets.add(valueOrText(excluded(each).orElseThrow())));
    }

    private Object valueOrText(SemanticNode set) {
        return TlcReader.<Object>attempt(
                        () -> TlcValues.toValue(evaluator.tool().eval(set, Context.Empty, TLCState.Empty)))
                .orElse(text(set));
    }

    private static Optional<SemanticNode> excluded(OpDefNode definition) {
        return definition.getBody() instanceof OpApplNode choice
                        && is(choice, "$UnboundedChoose")
                        && choice.getUnbdedQuantSymbols().length == 1
                        && !text(choice).matches("CHOOSE ?<<.*")
                        && choice.getArgs()[0] instanceof OpApplNode test
                        && is(test, "\\notin")
                        && test.getArgs()[0] instanceof OpApplNode name
                        && name.getOperator().equals(choice.getUnbdedQuantSymbols()[0])
                ? Optional.of(test.getArgs()[1])
                : Optional.empty();
    }

    private static boolean is(OpApplNode node, String operator) {
        return node.getOperator().getName().toString().equals(operator);
    }

    /** The base's proof says nothing about a replaced definition, or about an expression in the place of a variable. */
    private Base base(OpDefNode invariant) {
        Set<SemanticNode> seen = new HashSet<>();
        if (!(invariant.getBody() instanceof SubstInNode instance)
                || invariant.getArity() > 0
                || Arrays.stream(instance.getInstantiatedModule().getAssumptions())
                        .anyMatch(each -> reaches(each.getAssume(), replaced::containsKey, seen))
                || Arrays.stream(module.getOpDefs())
                        .filter(each -> each.getName().toString().startsWith("Base!"))
                        .anyMatch(each -> reaches(each, replaced::containsKey, seen))) {
            throw new BadInputException(name()
                    + ": Base must be an INSTANCE without parameters, and the model must not replace anything inside");
        }
        if (instance.getInstantiatedModule().getOpDef("Hidden") != null) {
            throw new BadInputException(
                    name()
                            + ": a base cannot have Hidden, because its proof has not shown that those definitions have a meaning");
        }
        List<Expr> constants = new ArrayList<>();
        for (Subst each : instance.getSubsts()) {
            Expr value = expander.expand(each.getExpr());
            boolean isConstant = each.getOp().getKind() == ASTConstants.ConstantDeclKind;
            if (isConstant
                    ? value.uses(Operator.VARIABLE) || value.uses(Operator.UNKNOWN)
                    : !value.is(Operator.VARIABLE)) {
                throw new BadInputException(value.place()
                        + ": Base needs a plain constant for each constant, and a variable for each variable");
            } else if (Stream.of(Operator.LITERAL, Operator.TIMES, Operator.CARDINALITY)
                    .anyMatch(value.body()::is)) {
                // It could complete the form of a majority, for which the base has not shown that it counts a subset.
                throw new BadInputException(
                        value.place() + ": Base needs a constant here; give it this value by an ASSUME");
            } else if (isConstant) {
                constants.add(value);
            }
        }
        ModuleNode below = instance.getInstantiatedModule();
        // A base is known by its name. An inner module could bear that name, or add claims of its own.
        if (Stream.concat(Stream.of(module), module.getExtendedModuleSet().stream())
                        .anyMatch(each -> each.getInnerModules().length > 0)
                || !invariant.getLocation().source().equals(name())
                || !instance.getInstantiatingModule().equals(module)) {
            throw new BadInputException(name()
                    + ": a layer must define Base itself, as an instance of a proof module, and have no inner modules");
        }
        for (OpDefNode each : module.getOpDefs()) {
            String name = each.getName().toString();
            if (name.startsWith("Base!") && !each.getLocation().equals(invariant.getLocation())) {
                throw new BadInputException(name() + ": " + name + " does not come from " + below.getName());
            }
        }
        return new Base(
                below.getName().toString(),
                constants,
                Arrays.stream(below.getAssumptions())
                        .map(each -> expander.expandInside(instance, each.getAssume()))
                        .toList());
    }

    @Override
    public Optional<Base> base() {
        return base;
    }

    @Override
    public Map<String, String> replacements() {
        Map<String, String> names = new TreeMap<>();
        replaced.forEach(
                (old, by) -> names.put(old.getName().toString(), by.getName().toString()));
        return names;
    }

    @Override
    public List<String> overrides() {
        return Stream.concat(bounds().values().stream(), changedModules())
                .distinct()
                .toList();
    }

    private Map<String, String> bounds() {
        Map<String, String> all = changedDefinitions();
        all.keySet().removeAll(replacements().keySet());
        hidden.forEach(each -> all.remove(each.getName().toString(), "%s = %<s".formatted(each.getName())));
        return all;
    }

    private Stream<String> changedModules() {
        ModelConfig model = evaluator.tool().getModelConfig();
        return Stream.<Map<?, ?>>of(model.getModOverrides(), model.getModConstants())
                .flatMap(byModule -> byModule.keySet().stream())
                .map(name -> "changes to the module " + name)
                .sorted();
    }

    private boolean isChanged(SemanticNode node) {
        return node instanceof OpDefNode definition
                && changedDefinitions().containsKey(definition.getName().toString());
    }

    /** What the model says about each definition of the module that it changes. */
    private Map<String, String> changedDefinitions() {
        ModelConfig model = evaluator.tool().getModelConfig();
        Map<String, String> all = new TreeMap<>();
        model.getOverrides().forEach((name, by) -> all.put(name, name + " <- " + by));
        for (int i = 0; i < model.getConstants().size(); i++) {
            Vect<?> line = (Vect<?>) model.getConstants().elementAt(i);
            all.put(line.firstElement().toString(), line.firstElement() + " = " + line.lastElement());
        }
        all.keySet().removeIf(name -> evaluator.root().getOpDef(name) == null);
        return all;
    }

    /** The prover gives the operators of a standard module their usual meaning, and all others that of their text. */
    private static void refuseOtherMeanings(ModuleFiles files) {
        Expander.STANDARD.stream()
                .flatMap(name -> files.find(name).stream())
                .findFirst()
                .ifPresent(file -> {
                    throw new BadInputException(file + " hides a standard module; give it another name");
                });
        if (!files.overrides().isEmpty()) {
            throw new BadInputException(
                    files.overrides().get(0) + " has Java overrides for this spec, which the prover cannot read");
        }
    }

    private static OpDefNode defined(ModuleNode module, String name) {
        return Optional.ofNullable(module.getOpDef(name))
                .orElseThrow(() -> new BadInputException(module.getName() + " does not define " + name));
    }

    /** Hides the definitions that {@code Hidden} names. The ASSUMEs about one would not hold for its replacement. */
    private void hide() {
        definition("Hidden").map(Expr::body).ifPresent(names -> {
            for (Expr name : names.is(Operator.SET) ? names.operands() : List.of(names)) {
                OpDefNode definition = name.is(Operator.LITERAL) && name.value() instanceof Value.Str
                        ? module.getOpDef(name.name())
                        : null;
                if (definition == null
                        || definition.getLevel() != LevelConstants.ConstantLevel
                        || usesVariable(definition)
                        || changedModules().findAny().isPresent()
                        || reaches(definition, this::isChanged, new HashSet<>())
                        || Arrays.stream(definition.getParams()).anyMatch(each -> each.getArity() > 0)) {
                    throw new BadInputException(name.place()
                            + ": Hidden must be a set of strings that name constant definitions, and the model must not replace anything inside"
                            + ", or with <- [M]. Nor may they be random");
                }
                hidden.add(definition);
            }
        });
    }

    /**
     * The parser takes {@code 2 * x} for a constant, because the module Naturals says {@code a * b == TRUE}.
     * This also counts what the model puts in the place of a name, and a prime on a parameter.
     */
    private boolean usesVariable(SemanticNode node) {
        return uses(
                node,
                symbol -> symbol.getKind() == ASTConstants.VariableDeclKind
                        || ABOUT_STEPS.contains(symbol.getName().toString())
                        || CHANGING.contains(
                                Expr.withoutInstance(symbol.getName().toString())),
                new HashSet<>());
    }

    private boolean uses(SemanticNode node, Predicate<SymbolNode> isWanted, Set<SemanticNode> seen) {
        Map<String, String> overrides = evaluator.tool().getModelConfig().getOverrides();
        return reaches(
                node,
                each -> each instanceof SymbolNode symbol
                        && (isWanted.test(symbol)
                                || Optional.ofNullable(
                                                overrides.get(symbol.getName().toString()))
                                        .filter(by -> uses(evaluator.root().getOpDef(by), isWanted, seen))
                                        .isPresent()),
                seen);
    }

    private static boolean reaches(SemanticNode node, Predicate<SemanticNode> isWanted, Set<SemanticNode> seen) {
        if (node == null || !seen.add(node)) {
            return false;
        } else if (node instanceof SubstInNode instance) {
            // A definition may use only some of the names that an INSTANCE replaces.
            return reaches(instance.getBody(), isWanted, seen)
                    || Arrays.stream(instance.getSubsts())
                            .filter(each -> seen.contains(each.getOp()))
                            .anyMatch(each -> reaches(each.getExpr(), isWanted, seen));
        }
        SemanticNode operator = node instanceof OpApplNode application
                ? application.getOperator()
                : node instanceof OpArgNode argument ? argument.getOp() : null;
        return isWanted.test(node)
                || reaches(operator, isWanted, seen)
                || Stream.ofNullable(node.getChildren())
                        .flatMap(Arrays::stream)
                        .anyMatch(child -> reaches(child, isWanted, seen));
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
        return assumptions(expander);
    }

    @Override
    public synchronized List<Assumption> assumptionsInModel() {
        Map<SymbolNode, OpDefNode> defined = new HashMap<>(replaced);
        Map<String, String> overrides = evaluator.tool().getModelConfig().getOverrides();
        for (OpDeclNode constant : evaluator.root().getConstantDecls()) {
            Optional.ofNullable(overrides.get(constant.getName().toString()))
                    .map(evaluator.root()::getOpDef)
                    .ifPresent(by -> defined.put(constant, by));
        }
        return assumptions(new Expander(expander.declared(), Set.of(), defined, this::exactValue, expander.isNative()));
    }

    /** TLC's value of a constant, a number or a formula, unless it depends on a bound such as {@code Nat <- Few}. */
    private Optional<Value> exactValue(SemanticNode node) {
        Set<String> bounded =
                bounds().keySet().stream().map(Expr::withoutInstance).collect(Collectors.toSet());
        Predicate<SymbolNode> isBounded =
                symbol -> bounded.contains(Expr.withoutInstance(symbol.getName().toString()));
        if (usesVariable(node) || uses(node, isBounded, new HashSet<>())) {
            return Optional.empty();
        } else if (node instanceof SymbolNode symbol) {
            return symbol.getArity() == 0
                            && (symbol instanceof OpDeclNode || outsiders().anyMatch(symbol::equals))
                    ? value(symbol.getName().toString(), List.of(), Map.of())
                    : Optional.empty();
        }
        // TLC fails if the expression depends on a bound name.
        return attempt(() -> evaluator.tool().eval(node, Context.Empty, TLCState.Empty))
                .filter(value -> value instanceof BoolValue || value instanceof IntValue)
                .filter(any -> changedModules().findAny().isEmpty())
                .map(TlcValues::toValue);
    }

    private List<Assumption> assumptions(Expander reader) {
        Stream<Assumption> written = Arrays.stream(module.getAssumptions())
                .map(each -> new Assumption(reader.expand(each.getAssume()), text(each.getAssume())));
        Stream<Assumption> implied = outsiders().map(each -> isOutside(each, reader));
        return Stream.concat(written, implied.sorted(Comparator.comparing(Assumption::text)))
                .toList();
    }

    private static Assumption isOutside(OpDefNode outsider, Expander reader) {
        SemanticNode set = excluded(outsider).orElseThrow();
        return new Assumption(
                Expander.placeOf(outsider).builtIn("\\notin", List.of(reader.use(outsider), reader.expand(set))),
                outsider.getName() + " \\notin " + text(set));
    }

    /** The source of a formula, in one line. */
    private static String text(SemanticNode node) {
        return text(node.getTreeNode());
    }

    /** In one line, only parentheses show where an item of a bulleted list ends. */
    private static String text(TreeNode node) {
        if (node.getKind() == SyntaxTreeConstants.N_ConjList || node.getKind() == SyntaxTreeConstants.N_DisjList) {
            return Stream.of(node.heirs())
                    .map(item -> "(" + text(item.heirs()[1]) + ")")
                    .collect(Collectors.joining(
                            node.getKind() == SyntaxTreeConstants.N_ConjList ? " /\\ " : " \\/ ", "(", ")"));
        } else if (node.getKind() == SyntaxTreeConstants.N_String) {
            // The parser has removed the escapes.
            return new StringValue(node.getImage().substring(1, node.getImage().length() - 1)).toString();
        }
        StringBuilder text = new StringBuilder(node.heirs().length == 0 ? node.getImage() : "");
        Location before = null;
        for (TreeNode part : node.heirs()) {
            List<Location> places = tokens(part).map(TreeNode::getLocation).toList();
            if (!places.isEmpty()) {
                boolean isApart = before != null
                        && (before.endLine() != places.get(0).beginLine()
                                || before.endColumn() + 1 != places.get(0).beginColumn());
                text.append(isApart ? " " : "").append(text(part));
                before = places.getLast();
            }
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
    public synchronized boolean breaksAssumption() {
        return Arrays.stream(evaluator.root().getAssumptions())
                .anyMatch(each -> !attempt(() -> evaluator.tool().isValid(each.getAssume()))
                        .orElse(true));
    }

    @Override
    public synchronized Optional<Boolean> allows(String name, Map<String, Value> before, Map<String, Value> after) {
        OpDefNode definition = defined(module, name);
        return attempt(() -> new TlcStep(
                        evaluator.tool(), state(before.isEmpty() ? after : before), state(after), before.isEmpty())
                .isAllowedBy(replaced.getOrDefault(definition, definition).getBody()));
    }

    private TLCState state(Map<String, Value> values) {
        return (TLCState) evaluator.state(values).state();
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
