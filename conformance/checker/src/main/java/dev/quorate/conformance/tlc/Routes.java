package dev.quorate.conformance.tlc;

import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.tlc.Bound.Elements;
import dev.quorate.conformance.tlc.Route.Hop;
import dev.quorate.conformance.tlc.SpecActions.Branch;
import dev.quorate.conformance.tlc.SpecActions.Call;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalException;
import tlc2.tool.TLCState;
import tlc2.tool.impl.ActionSplitting;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.Assert.TLCRuntimeException;

/**
 * Finds the steps by an action whose arguments are known, without listing the other steps of the spec.
 *
 * <p>For {@code Grant("a", 7)} and {@code Next == \E c \in Client, t \in Nat : up /\ Grant(c, t)}, it follows the
 * arguments back to {@code c} and {@code t}, and asks their bounds for these values only. Nothing else is skipped: the
 * values come from the bounds, and TLC evaluates {@code up} and the action. So each step is a step of {@code Next}.
 */
public final class Routes {
    /** The greatest number of choices that are tried for the arguments that a line does not give. */
    public static final int MOST_CHOICES = 1_000_000;

    private final Tool tool;
    private final SpecActions actions;
    private final Bounds bounds;
    private final Map<String, List<String>> names = new LinkedHashMap<>();
    private final Map<String, List<List<Hop>>> ways = new HashMap<>();
    private final Map<String, List<Route>> routes = new HashMap<>();

    /**
     * The applications of an action that have the wanted arguments. The action itself may still be disabled.
     *
     * @param outside says which constant bound lacks an argument, if one does. Another route may still have it
     */
    public record Found(List<Branch> branches, Optional<Supplier<String>> outside) {}

    /** Too little is known about a name in a quantifier to try all its values. The message names it. */
    public static final class TooManyChoices extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TooManyChoices(String message) {
            super(message);
        }
    }

    Routes(Tool tool) {
        this.tool = tool;
        actions = new SpecActions(tool, true);
        bounds = new Bounds(tool);
        for (Call relation : next().calls()) {
            names.put(relation.name(), List.of());
            ways.put(relation.name(), List.of(List.of()));
        }
        collect(next().formula(), next().path(), List.of());
    }

    /** Reads a spec that is used only for its routes, and so may have bounds of any size. */
    public static SpecEvaluator read(Supplier<SpecEvaluator> reading) {
        return ActionSplitting.without(reading);
    }

    private void collect(SemanticNode formula, List<String> path, List<Hop> hops) {
        OpDefNode definition = actions.definition(formula);
        if (definition == null) {
            for (SemanticNode part : parts(formula)) {
                collect(part, path, with(hops, new Hop(formula, part, null)));
            }
            return;
        }
        String name = SpecActions.name((OpApplNode) formula, path);
        if (!path.contains(name)) {
            List<Hop> way = with(hops, new Hop(formula, definition.getBody(), definition));
            names.putIfAbsent(name, SpecActions.parameters((OpApplNode) formula));
            ways.computeIfAbsent(name, any -> new ArrayList<>()).add(way);
            collect(definition.getBody(), with(path, name), way);
        }
    }

    /** A caller that names an action may mean any conjunct, so there is no need to guess the main one. */
    private List<SemanticNode> parts(SemanticNode formula) {
        return SpecActions.isConjunction(formula)
                ? List.of(((OpApplNode) formula).getArgs())
                : actions.parts(formula, false);
    }

    private static <T> List<T> with(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    /** The names of all actions that the next-state relation applies, with the names of their parameters. */
    public Map<String, List<String>> names() {
        return names;
    }

    /** See {@link SpecActions#innermost}. */
    public List<String> innermost() {
        return actions.innermost();
    }

    /** The next-state relation as a whole. */
    public Branch next() {
        return actions.next();
    }

    /**
     * Finds the applications of an action in a state.
     *
     * @param name one of the {@link #names}
     * @param arguments what is known about each of its arguments
     * @throws TooManyChoices if there are more than {@code most} choices for the rest
     * @throws BadInputException if the action is inside a recursive definition
     */
    public Found find(String name, List<PartialValue> arguments, GraphState state, int most) {
        Walk walk = new Walk((TLCState) state.state(), most);
        for (Route route : routes.computeIfAbsent(name, this::analyse)) {
            route.known(arguments, tool).ifPresent(known -> walk.follow(route, arguments, known));
        }
        return new Found(walk.found, walk.outside);
    }

    private List<Route> analyse(String name) {
        for (List<Hop> way : ways.get(name)) {
            for (Hop hop : way.subList(0, Math.max(0, way.size() - 1))) {
                if (hop.definition() != null && hop.definition().getInRecursive()) {
                    throw new BadInputException("%s is inside the recursive definition %s; name that one instead"
                            .formatted(name, hop.definition().getName()));
                }
            }
        }
        return ways.get(name).stream().map(way -> new Route(way, bounds)).toList();
    }

    /**
     * Reports each step by a branch, with the definitions that lead to it.
     *
     * @throws TooManyChoices if the branch has more than {@code most} choices left
     */
    public void steps(Branch branch, GraphState state, int most, BiConsumer<List<Call>, GraphState> step) {
        Walk walk = new Walk((TLCState) state.state(), most);
        Function<Branch, List<Context>> choices = choice -> walk.choose(choice, Map.of(), name -> true, Set.of());
        for (Branch whole : actions.split(branch, walk.state, choices, call -> {})) {
            successors(whole, state).forEach(after -> step.accept(whole.calls(), after));
        }
    }

    private List<GraphState> successors(Branch whole, GraphState state) {
        try {
            return actions.successors(whole, state);
        } catch (TLCRuntimeException | EvalException e) {
            // Most of TLC's messages do not say where the error is.
            throw new IllegalStateException(
                    "in %s at %s: %s".formatted(whole.last().name(), Bounds.place(whole.formula()), e.getMessage()), e);
        }
    }

    /** A search for branches in one state. */
    private final class Walk {
        private final TLCState state;
        private final List<Branch> found = new ArrayList<>();
        private Optional<Supplier<String>> outside = Optional.empty();
        private int choicesLeft;

        Walk(TLCState state, int most) {
            this.state = state;
            choicesLeft = most;
        }

        void follow(Route route, List<PartialValue> arguments, Map<SymbolNode, PartialValue> known) {
            List<Branch> branches = List.of(next());
            for (Hop hop : route.hops()) {
                List<Branch> inner = new ArrayList<>();
                for (Branch branch : branches) {
                    inner.addAll(actions.enter(
                            branch, hop.part(), state, choice -> choose(choice, known, route::needs, route.varying())));
                }
                branches = inner;
            }
            for (Branch branch : branches) {
                List<Integer> different = IntStream.range(0, arguments.size())
                        .filter(i ->
                                !arguments.get(i).fits(branch.last().arguments().get(i)))
                        .boxed()
                        .toList();
                if (different.isEmpty()) {
                    found.add(branch);
                } else if (outside.isEmpty()
                        && different.stream()
                                .noneMatch(i -> route.searched(i, known).isEmpty())) {
                    int first = different.get(0);
                    outside = Optional.of(() -> "no value of %s gives the argument %s; enlarge its bound"
                            .formatted(String.join(" and ", route.searched(first, known)), arguments.get(first)));
                }
            }
        }

        /** The contexts for the body of a quantifier, one for each choice of values that fits what is known. */
        List<Context> choose(
                Branch branch,
                Map<SymbolNode, PartialValue> known,
                Predicate<SymbolNode> isNeeded,
                Set<SymbolNode> varying) {
            OpApplNode quantifier = (OpApplNode) branch.formula();
            Bounds.Scope scope = new Bounds.Scope(branch.context(), state, varying);
            List<Factor> factors = Factor.all(quantifier, known);
            List<Bound> sets = factors.stream()
                    .map(factor -> factor.names.stream().anyMatch(isNeeded)
                            ? bounds.of(factor.set, scope)
                            : unused(factor, scope))
                    .toList();
            try {
                Elements choices =
                        Bound.product(sets, factors.stream().map(Factor::wanted).toList(), Math.max(1, choicesLeft));
                choicesLeft -= Math.max(0, choices.values().size() - 1);
                outside = outside.or(choices::outside);
                return choices.values().stream()
                        .map(choice -> bind(factors, (TupleValue) choice, branch.context()))
                        .toList();
            } catch (Bound.TooMany e) {
                throw new TooManyChoices(factors.stream()
                                .filter(factor -> factor.wanted.whole().isEmpty()
                                        && factor.names.stream().anyMatch(isNeeded))
                                .map(factor -> factor.head() + " \\in " + bounds.text(factor.set))
                                .collect(Collectors.joining(", "))
                        + " at " + Bounds.place(quantifier));
            }
        }

        /** Any element will do for names that the route does not use, but there must be one. */
        private Bound unused(Factor factor, Bounds.Scope scope) {
            Value any = new StringValue("_");
            Value element = factor.isTuple
                    ? new TupleValue(factor.names.stream().map(name -> any).toArray(Value[]::new))
                    : any;
            return (wanted, most) ->
                    bounds.hasElement(factor.set, scope) ? Elements.of(List.of(element)) : Elements.NONE;
        }

        private static Context bind(List<Factor> factors, TupleValue choice, Context context) {
            Context inside = context;
            for (int i = 0; i < factors.size(); i++) {
                inside = Bounds.bind(factors.get(i).names, factors.get(i).isTuple, choice.elems[i], inside);
            }
            return inside;
        }
    }

    /** One choice of a quantifier: {@code x \in S}, or {@code <<x, y>> \in S}. */
    private record Factor(List<FormalParamNode> names, boolean isTuple, SemanticNode set, PartialValue wanted) {
        static List<Factor> all(OpApplNode quantifier, Map<SymbolNode, PartialValue> known) {
            List<Factor> factors = new ArrayList<>();
            for (int i = 0; i < quantifier.getBdedQuantBounds().length; i++) {
                SemanticNode set = quantifier.getBdedQuantBounds()[i];
                List<FormalParamNode> names = Arrays.asList(quantifier.getBdedQuantSymbolLists()[i]);
                PartialValue tuple = PartialValue.UNKNOWN;
                for (int j = 0; j < names.size(); j++) {
                    PartialValue value = known.getOrDefault(names.get(j), PartialValue.UNKNOWN);
                    if (quantifier.isBdedQuantATuple()[i]) {
                        tuple = tuple.and(PartialValue.with(Integer.toString(j + 1), value));
                    } else {
                        factors.add(new Factor(List.of(names.get(j)), false, set, value));
                    }
                }
                if (quantifier.isBdedQuantATuple()[i]) {
                    factors.add(new Factor(names, true, set, tuple));
                }
            }
            return factors;
        }

        /** The text before the set. */
        String head() {
            return names.stream()
                    .map(name -> name.getName().toString())
                    .collect(Collectors.joining(", ", isTuple ? "<<" : "", isTuple ? ">>" : ""));
        }
    }
}
