package tlc2.additions;

import dev.quorate.checker.isolated.SpecResolver;
import dev.quorate.checker.model.ModuleFiles;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.ExternalModuleTable;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.TreeNode;
import tlc2.corrections.Definitions;
import tlc2.tool.Defns;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.SymbolNodeValueLookupProvider;
import tlc2.tool.impl.TLAClass;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.EvaluatingValue;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.Value;
import util.Assert;
import util.FilenameToStream;
import util.UniqueString;

/**
 * Replaces operators of published modules by Java methods, or refuses them. Many have only a placeholder such as TRUE as
 * their body, and evaluating that could give a wrong "ok".
 *
 * <p>TLC chooses its overrides by name alone. Here the definition must also be the published one, so a user's own module
 * of the same name keeps its meaning. We recognise a definition by its {@linkplain #fingerprint fingerprint}.
 */
public final class Overrides {
    /** Begins each refusal of a spec that may be right. TLC passes on only the text of an error, not its type. */
    public static final String UNSUPPORTED = "The bundled TLC cannot evaluate ";

    /** In place of the CommunityModules' Java code. If a spec comes without that, TLC evaluates the definitions, and so do we. */
    private static final List<Class<?>> COMMUNITY_CODE =
            List.of(CollectionOperators.class, GraphOperators.class, NumberOperators.class);

    /** For the modules of a newer TLC, and for placeholders. */
    private static final List<Class<?>> CODE = List.of(FileOperators.class, SearchOperators.class);

    /** The placeholders that we have no code for, with their fingerprints. */
    private static final Map<String, String> REFUSED = Map.ofEntries(
            Map.entry("CSV!CSVRead", "TRUE"),
            Map.entry("CSV!CSVRecords", ""),
            Map.entry("CSV!CSVWrite", "TRUE"),
            Map.entry("CSV!CSVWriteRecord", "TRUE"),
            Map.entry("GraphViz!DotDiGraph", "TRUE"),
            Map.entry("IOUtils!Deserialize", ""),
            Map.entry("IOUtils!IODeserialize", ""),
            Map.entry("IOUtils!IOEnvExec", "95a70f5a"),
            Map.entry("IOUtils!IOEnvExecTemplate", "1a1075bb"),
            Map.entry("IOUtils!IOExec", "c8cf03ab"),
            Map.entry("IOUtils!IOExecTemplate", "89cd014a"),
            Map.entry("IOUtils!IOSerialize", "TRUE"),
            Map.entry("IOUtils!Serialize", "d80f01c6"),
            Map.entry("Statistics!ChiSquare", "TRUE"),
            Map.entry("SVG!NodeOfRingNetwork", "539e0f87"),
            Map.entry("SVG!NodesOfDirectedMultiGraph", "b965528d"),
            Map.entry("SVG!PointOnLine", "90d9dbee"),
            Map.entry("SVG!SVGElemToString", "TRUE"),
            Map.entry("TLCExt!AssertError", "f5c6876d"),
            Map.entry("TLCExt!CounterExample", "TRUE"),
            Map.entry("TLCExt!PickSuccessor", "906454a3"),
            Map.entry("TLCExt!TLCDefer", "TRUE"),
            Map.entry("TLCExt!TLCEvalDefinition", "TRUE"),
            Map.entry("TLCExt!TLCFP", "745ece7a"),
            Map.entry("TLCExt!TLCModelValue", ""),
            Map.entry("TLCExt!ToTrace", "TRUE"));

    /** The bodies of the operators for which the spec comes with the CommunityModules' Java code. */
    private static final Set<SemanticNode> COMMUNITY_BODIES = ConcurrentHashMap.newKeySet();

    private final ExternalModuleTable modules;
    private final int toolId;

    private Overrides(ExternalModuleTable modules, int toolId) {
        this.modules = modules;
        this.toolId = toolId;
    }

    /**
     * Replaces TLC's search for the class of a module. It looks for its index of overrides last, just before it applies
     * those of the configuration. That is the time for ours.
     */
    public static Class<?> loadClass(
            TLAClass loader, String name, ExternalModuleTable modules, Defns names, int id, FilenameToStream files) {
        if (name.equals(ModuleFiles.INDEX_CLASS)) {
            if (!System.getProperty(name, name).equals(name)) {
                throw unsupported("the overrides that the property " + name + " names");
            }
            ModuleFiles spec = ((SpecResolver) files).files();
            FileOperators.setHome(spec.home());
            new Overrides(modules, id).install(names, spec.communityOperators());
        }
        Class<?> found = loader.loadClass(name);
        // TLC has this class, but no such module. So the module is the user's own.
        return found == tlc2.module.TransitiveClosure.class ? null : found;
    }

    /**
     * Corrects TLC's estimate of a level, which takes a parameter for the variable of the same name. A newer TLC does not look into
     * an operator that is written in Java. So it evaluates a constant that uses {@code FoldSeq} once, even beside a variable {@code seq}.
     */
    public static int level(
            int estimate, SymbolNodeValueLookupProvider spec, SemanticNode expression, Context context) {
        boolean isMistaken = estimate == LevelConstants.VariableLevel
                && COMMUNITY_BODIES.contains(expression)
                && !Definitions.namesState((Tool) spec, expression, context);
        return isMistaken ? LevelConstants.ConstantLevel : estimate;
    }

    private record Replacement(OpDefNode definition, Value meaning) {}

    @SuppressWarnings("ReferenceEquality")
    private void install(Defns names, List<String> communityOperators) {
        COMMUNITY_BODIES.clear();
        for (String operator : communityOperators) {
            module(operator)
                    .flatMap(module -> defined(module, name(operator)))
                    .ifPresent(definition -> COMMUNITY_BODIES.add(definition.getBody()));
        }
        // Find all before changing any, because a fingerprint leaves out operators that are written in Java.
        List<Replacement> found = new ArrayList<>();
        for (Class<?> type :
                Stream.concat(COMMUNITY_CODE.stream(), CODE.stream()).toList()) {
            for (Method method : type.getMethods()) {
                Replaces mark = method.getAnnotation(Replaces.class);
                if (mark != null && (CODE.contains(type) || communityOperators.contains(mark.operator()))) {
                    published(mark.operator(), mark.definition())
                            .ifPresent(definition -> found.add(new Replacement(definition, meaning(method, mark))));
                }
            }
        }
        REFUSED.forEach((operator, fingerprint) -> published(operator, fingerprint)
                .ifPresent(definition -> found.add(new Replacement(definition, new Refusal(operator)))));
        for (Replacement each : found) {
            Object earlier = each.definition.getBody().getToolObject(toolId);
            each.definition.getBody().setToolObject(toolId, each.meaning);
            // The root module may use the name for something else.
            Object named = names.get(each.definition.getName());
            if (named instanceof OpDefNode known
                    ? known.getBody().equals(each.definition.getBody())
                    : named != null && named == earlier) {
                names.put(each.definition.getName(), each.meaning);
            }
        }
    }

    private static Value meaning(Method method, Replaces mark) {
        int level = mark.isConstant() ? LevelConstants.ConstantLevel : LevelConstants.VariableLevel;
        boolean needsState = Arrays.asList(method.getParameterTypes()).contains(TLCState.class);
        return needsState ? new WithStates(method, level) : MethodValue.get(method, level);
    }

    /** The definition of an operator, if the spec uses its module and has left it as it was published. */
    private Optional<OpDefNode> published(String operator, String... fingerprints) {
        return module(operator)
                .flatMap(module -> defined(module, name(operator))
                        .filter(definition -> module.getName().equals("TLC") || !isInJava(definition))
                        .filter(definition -> isUnboundedChoice(definition)
                                || List.of(fingerprints).contains(fingerprint(module, definition))));
    }

    private Optional<ModuleNode> module(String operator) {
        return Stream.of(modules.getModuleNodes())
                .filter(module -> operator.startsWith(module.getName() + "!"))
                .findFirst();
    }

    private static String name(String operator) {
        return operator.substring(operator.indexOf('!') + 1);
    }

    /** Compares texts, because a new {@link UniqueString} would change the order in which TLC sorts strings. */
    private static Optional<OpDefNode> defined(ModuleNode module, String name) {
        return Stream.of(module.getOpDefs())
                .filter(definition -> definition.getName().equals(name))
                .findFirst();
    }

    private boolean isInJava(OpDefNode definition) {
        return definition.getBody().getToolObject(toolId) != null;
    }

    /** TLC cannot evaluate such a body, so it can only be a placeholder. */
    private static boolean isUnboundedChoice(OpDefNode definition) {
        return definition.getBody() instanceof OpApplNode body
                && body.getOperator().getName().equals("$UnboundedChoose");
    }

    /**
     * {@code TRUE} if that is the body. Otherwise a hash of the syntax tree, and of those of all definitions that it
     * uses. Comments and layout do not count.
     */
    private String fingerprint(ModuleNode module, OpDefNode definition) {
        if (definition.getBody() instanceof OpApplNode body
                && body.getOperator().getName().equals("TRUE")) {
            return "TRUE";
        }
        Set<String> seen = new HashSet<>(Set.of(definition.getName().toString()));
        return "%08x".formatted(text(module, definition.getTreeNode(), seen).hashCode());
    }

    private String text(ModuleNode module, TreeNode tree, Set<String> seen) {
        if (tree.heirs().length > 0) {
            return Stream.of(tree.heirs())
                    .map(part -> text(module, part, seen))
                    .collect(Collectors.joining(" ", "(", ")"));
        }
        String word = tree.getImage();
        return word
                + defined(module, word)
                        .filter(used -> seen.add(word) && !isInJava(used))
                        .map(used -> text(module, used.getSource().getTreeNode(), seen))
                        .orElse("");
    }

    /** Ends an evaluation that needs something which only a newer TLC has. */
    static RuntimeException unsupported(String what) {
        return new Assert.TLCRuntimeException(UNSUPPORTED + what + ". Choose an official TLC with --tla2tools.");
    }

    /** An operator whose method gets the states and the unevaluated arguments. */
    private static class WithStates extends EvaluatingValue {
        private static final long serialVersionUID = 1L;

        WithStates(Method method, int level) {
            super(method, level);
        }

        /** TLC calls this if the configuration puts the operator in the place of a constant. */
        @Override
        public Value initialize() {
            return this;
        }
    }

    /** An operator that fails when it is evaluated. A spec may still import it, or use it in other definitions. */
    private static final class Refusal extends WithStates {
        private static final long serialVersionUID = 1L;

        private final String operator;

        Refusal(String operator) {
            // TLC insists on a public method, which only the replaced eval would call.
            super(Object.class.getMethods()[0], LevelConstants.VariableLevel);
            this.operator = operator;
        }

        @Override
        public Value eval(
                Tool tool,
                ExprOrOpArgNode[] arguments,
                Context context,
                TLCState now,
                TLCState next,
                int control,
                CostModel costs) {
            throw unsupported(operator);
        }
    }
}
