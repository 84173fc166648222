package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Action;
import dev.quorate.checker.compiler.front.Action.And;
import dev.quorate.checker.compiler.front.Action.Argument;
import dev.quorate.checker.compiler.front.Action.If;
import dev.quorate.checker.compiler.front.Action.Named;
import dev.quorate.checker.compiler.front.Action.Or;
import dev.quorate.checker.compiler.front.Action.Quantifier;
import dev.quorate.checker.compiler.front.Action.Recursion;
import dev.quorate.checker.compiler.front.Inspector;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Symbol;
import dev.quorate.checker.engine.Branch.Body;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Splits a next-state relation into {@link Branch}es, so the spec needs no variable that labels its steps. It also finds
 * the {@code m} of {@code \E m \in messages : Receive(m)}, and the actions of {@code Next == (A \/ B) /\ C}. Within an
 * action, a conjunction is not split: its conjuncts are helpers.
 */
final class Branches {
    final Branch root;

    private final Spec spec;
    private final Inspector inspector;
    private final Frame frame;
    private final Choices choices;
    private final Set<String> names = new LinkedHashSet<>();
    private final Set<String> outer = new HashSet<>();
    private final Map<List<Object>, Body> recursions = new HashMap<>();

    /**
     * What is around a formula.
     *
     * @param path the names of the actions, beginning with the relation itself
     * @param whole puts the formula back into its conjunctions
     */
    private record Around(List<String> path, UnaryOperator<Action> whole, boolean isConstant) {
        boolean isInAction() {
            return path.size() > 1;
        }

        /** Inside {@code A!Next}, the action {@code Up} is {@code A!Up}. */
        String instance() {
            return path.isEmpty()
                    ? ""
                    : path.getLast().substring(0, path.getLast().lastIndexOf('!') + 1);
        }

        Around in(String action) {
            List<String> longer = new ArrayList<>(path);
            longer.add(action);
            return new Around(longer, whole, isConstant);
        }

        Around constantIf(boolean condition) {
            return new Around(path, whole, isConstant && condition);
        }
    }

    /** Adds the terms of all branches and choices to the frame. */
    Branches(Spec spec, Inspector inspector, Frame frame) {
        this.spec = spec;
        this.inspector = inspector;
        this.frame = frame;
        choices = new Choices(inspector, frame);
        Action next = inspector.behaviours().next();
        Around nothing = new Around(List.of(), UnaryOperator.identity(), true);
        if (isUse(next)) {
            root = split(next, nothing);
        } else {
            names.add("Next");
            Body body = complete(new Body(List.of()), next, nothing.in("Next"));
            root = new Branch.Use(new SpecGraph.Action("Next", List.of()), List.of(), true, body);
        }
    }

    /** The names of the actions that lead to no other. */
    List<String> innermost() {
        return names.stream().filter(name -> !outer.contains(name)).toList();
    }

    private Branch split(Action action, Around around) {
        if (!leadsToAction(action, around.isInAction())) {
            return new Branch.Leaf(frame.add(spec.successors(around.whole.apply(action))));
        }
        return switch (action) {
            case Or or ->
                new Branch.Alternatives(
                        or.disjuncts().stream().map(part -> split(part, around)).toList());
            case If choice ->
                new Branch.If(
                        frame.add(choice.condition()),
                        split(choice.then(), around.constantIf(false)),
                        split(choice.otherwise(), around.constantIf(false)));
            case Quantifier exists -> exists(exists, around);
            case And and -> guarded(and, conjunct(and).orElseThrow(), around);
            default -> use(action, around);
        };
    }

    private Branch exists(Quantifier exists, Around around) {
        Around inside = around.constantIf(isConstant(exists.set()));
        Branch body = checksTuple(exists)
                ? guarded((And) exists.body(), bodyOf(exists), inside)
                : split(exists.body(), inside);
        return new Branch.Exists(exists.slot(), frame.add(exists.set()), inside.isConstant, body, firstActions(body));
    }

    private Branch guarded(And and, Action conjunct, Around around) {
        List<Action> all = and.conjuncts();
        int index = all.indexOf(conjunct);
        List<Action> guards = all.stream()
                .limit(index)
                .filter(part -> !Choices.hasPrimes(part))
                .toList();
        UnaryOperator<Action> whole = part -> {
            List<Action> conjuncts = new ArrayList<>(all);
            conjuncts.set(index, part);
            return around.whole.apply(new And(conjuncts, and.place()));
        };
        Branch body = split(conjunct, new Around(around.path, whole, around.isConstant));
        return new Branch.Guarded(frame.add(inspector.formula(new And(guards, and.place()))), body);
    }

    private Branch use(Action action, Around around) {
        Definition definition = definitionOf(action);
        List<Term> arguments = argumentsOf(action);
        String name = around.instance() + inspector.nameOf(definition);
        names.add(name);
        outer.addAll(around.path);
        Around inside = around.in(name).constantIf(arguments.stream().allMatch(Branches::isConstant));
        Body body = action instanceof Named named
                ? complete(new Body(List.of()), named.body(), inside)
                : unfolded((Recursion) action, inside.constantIf(false));
        List<String> parameters =
                definition.parameters().stream().map(Symbol.Name::name).toList();
        return new Branch.Use(
                new SpecGraph.Action(name, parameters),
                arguments.stream().map(frame::add).toList(),
                inside.isConstant,
                body);
    }

    private Body unfolded(Recursion recursion, Around inside) {
        List<Object> key =
                List.of(inspector.use(recursion).identity(), inside.instance(), inside.whole, inside.isInAction());
        Body body = recursions.get(key);
        if (body == null) {
            Inspector.Unfolded unfolded = inspector.unfold(recursion);
            body = new Body(unfolded.parameters());
            recursions.put(key, body);
            complete(body, unfolded.body(), inside);
        }
        return body;
    }

    private Body complete(Body body, Action formula, Around inside) {
        body.branch = split(formula, inside);
        body.choice = choices.of(formula);
        return body;
    }

    private boolean leadsToAction(Action action, boolean isInAction) {
        return switch (action) {
            case Or or -> or.disjuncts().stream().anyMatch(part -> leadsToAction(part, isInAction));
            case If choice ->
                !Choices.hasPrimes(choice.condition())
                        && choice.parts().stream().anyMatch(part -> leadsToAction(part, isInAction));
            case Quantifier each -> isChoice(each) && leadsToAction(bodyOf(each), isInAction);
            case And and -> !isInAction && conjunct(and).isPresent();
            default -> isUse(action);
        };
    }

    /** The conjunct that leads to further actions, if there is just one. If several do, it is the only one that is a choice. */
    private Optional<Action> conjunct(And and) {
        List<Action> named = and.conjuncts().stream()
                .filter(part -> leadsToAction(part, false))
                .toList();
        List<Action> wanted = named.size() == 1
                ? named
                : named.stream().filter(Branches::isChoice).toList();
        return wanted.size() == 1 ? Optional.of(wanted.getFirst()) : Optional.empty();
    }

    /** Whether a formula applies a definition with primes to arguments that have values in the current state. */
    private boolean isUse(Action action) {
        if (!(action instanceof Named || action instanceof Recursion) || !Choices.hasPrimes(action)) {
            return false;
        }
        List<Term> arguments = argumentsOf(action);
        return arguments.size() == definitionOf(action).parameters().size()
                && arguments.stream().noneMatch(Choices::hasPrimes);
    }

    private Definition definitionOf(Action use) {
        return use instanceof Named named
                ? named.definition()
                : inspector.use((Recursion) use).definition();
    }

    private List<Term> argumentsOf(Action use) {
        return use instanceof Named named
                ? named.arguments().get().stream().map(Argument::value).toList()
                : inspector.use((Recursion) use).arguments();
    }

    private static boolean isChoice(Action action) {
        return action instanceof Or
                || (action instanceof Quantifier each && each.isExists() && !Choices.hasPrimes(each.set()));
    }

    /** For a bound such as {@code <<a, b>> \in S}, the front end adds a first conjunct that checks the length. */
    private static boolean checksTuple(Quantifier each) {
        return each.body() instanceof And and && and.place().equals(each.place());
    }

    private static Action bodyOf(Quantifier each) {
        return checksTuple(each) ? each.body().parts().getLast() : each.body();
    }

    private static boolean isConstant(Term term) {
        return !term.reads().has(Slot.Kind.NOW) && !term.hasEffect();
    }

    private static List<String> firstActions(Branch branch) {
        return switch (branch) {
            case Branch.Leaf _ -> List.of();
            case Branch.Alternatives(List<Branch> all) ->
                all.stream().flatMap(part -> firstActions(part).stream()).toList();
            case Branch.Exists exists -> exists.actions();
            case Branch.If choice -> firstActions(new Branch.Alternatives(List.of(choice.then(), choice.otherwise())));
            case Branch.Guarded guarded -> firstActions(guarded.body());
            case Branch.Use use -> List.of(use.action().name());
        };
    }
}
