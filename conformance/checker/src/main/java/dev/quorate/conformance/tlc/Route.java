package dev.quorate.conformance.tlc;

import static dev.quorate.conformance.tlc.SpecActions.EXISTS;
import static dev.quorate.conformance.tlc.SpecActions.is;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;

/** One way through the text of the next-state relation to an action, and how values flow along it. */
final class Route {
    private final List<Hop> hops;
    private final boolean hasInstance;

    /** The names whose values depend on the state. */
    private final Set<SymbolNode> varying = new HashSet<>();

    /** The names whose values matter. A quantifier may also bind names that only other routes use. */
    private final Set<SymbolNode> needed = new HashSet<>();

    /** For each name, the names of the quantifiers from which it is computed. */
    private final Map<SymbolNode, Set<SymbolNode>> sources = new HashMap<>();

    /**
     * A step from a formula to one of its parts.
     *
     * @param definition the definition that the formula applies, whose body is the part; null if there is none
     */
    record Hop(SemanticNode formula, SemanticNode part, OpDefNode definition) {
        /** The names that get a value in this step. */
        private List<Binding> bindings() {
            List<Binding> bindings = new ArrayList<>();
            if (definition != null) {
                for (int i = 0; i < definition.getArity(); i++) {
                    bindings.add(new Binding(definition.getParams()[i], ((OpApplNode) formula).getArgs()[i]));
                }
            } else if (is(formula, EXISTS)) {
                OpApplNode quantifier = (OpApplNode) formula;
                for (int i = 0; i < quantifier.getBdedQuantBounds().length; i++) {
                    for (FormalParamNode name : quantifier.getBdedQuantSymbolLists()[i]) {
                        bindings.add(new Binding(name, quantifier.getBdedQuantBounds()[i]));
                    }
                }
            }
            return bindings;
        }
    }

    /** A parameter and its argument, or a name in a quantifier and its bound. */
    private record Binding(SymbolNode name, SemanticNode expression) {}

    /** Analyses a route whose last hop applies the action. */
    Route(List<Hop> hops, Bounds bounds) {
        this.hops = hops;
        hasInstance = hops.stream().anyMatch(hop -> hop.formula instanceof SubstInNode);
        for (Hop hop : hops) {
            for (Binding binding : hop.bindings()) {
                if (bounds.varies(binding.expression, varying)) {
                    varying.add(binding.name);
                }
                Set<SymbolNode> from = new HashSet<>(hop.definition == null ? Set.of(binding.name) : Set.of());
                bounds.names(binding.expression).forEach(name -> from.addAll(sources.getOrDefault(name, Set.of())));
                sources.put(binding.name, from);
            }
        }
        if (!hops.isEmpty()) {
            needed.addAll(parameters());
            needed.addAll(bounds.names(hops.get(hops.size() - 1).part));
        }
        for (int i = hops.size() - 1; i >= 0; i--) {
            evaluated(hops.get(i)).forEach(expression -> needed.addAll(bounds.names(expression)));
        }
    }

    /** The expressions that are evaluated on a hop, given what the later hops need. */
    private List<SemanticNode> evaluated(Hop hop) {
        if (hop.definition != null) {
            return hop.bindings().stream()
                    .filter(binding -> needed.contains(binding.name) || !isName(binding.expression))
                    .map(Binding::expression)
                    .toList();
        } else if (hop.formula instanceof LetInNode || is(hop.formula, "$DisjList", "\\lor")) {
            return List.of();
        }
        return Arrays.stream(hop.formula.getChildren())
                .filter(child -> !child.equals(hop.part))
                .toList();
    }

    private static boolean isName(SemanticNode expression) {
        return expression instanceof OpApplNode name && name.getOperator() instanceof FormalParamNode;
    }

    List<Hop> hops() {
        return hops;
    }

    Set<SymbolNode> varying() {
        return varying;
    }

    boolean needs(SymbolNode name) {
        return needed.contains(name);
    }

    private List<FormalParamNode> parameters() {
        return hops.isEmpty()
                ? List.of()
                : List.of(hops.get(hops.size() - 1).definition.getParams());
    }

    /** What the arguments of the action tell about the names on the way; empty if this route has other arguments. */
    Optional<Map<SymbolNode, PartialValue>> known(List<PartialValue> arguments, Tool tool) {
        // In an instance, a constant may stand for something else than the configuration says.
        Function<SymbolNode, Object> meaning =
                name -> hasInstance && name instanceof OpDeclNode ? null : tool.lookup(name, Context.Empty, false);
        Map<SymbolNode, PartialValue> known = new HashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            known.put(parameters().get(i), arguments.get(i));
        }
        for (int i = hops.size() - 1; i >= 0; i--) {
            for (Binding binding : hops.get(i).definition == null
                    ? List.<Binding>of()
                    : hops.get(i).bindings()) {
                if (!known.getOrDefault(binding.name, PartialValue.UNKNOWN)
                        .assign(binding.expression, meaning, known)) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(known);
    }

    /**
     * The names from which an argument such as {@code t + 1} is computed, and for which all values of a constant bound
     * are tried. A larger bound may give other arguments. Empty if the argument depends on the state.
     */
    List<String> searched(int argument, Map<SymbolNode, PartialValue> known) {
        FormalParamNode parameter = parameters().get(argument);
        return sources.get(parameter).stream()
                .filter(name -> !varying.contains(parameter) && !known.containsKey(name))
                .map(name -> name.getName() + " at " + Bounds.place(name))
                .sorted()
                .toList();
    }
}
