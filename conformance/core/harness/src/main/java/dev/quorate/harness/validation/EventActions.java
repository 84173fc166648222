package dev.quorate.harness.validation;

import static dev.quorate.checker.compiler.syntax.Place.NOWHERE;

import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Action;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.model.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the next-state relation of a generated trace spec from the spec's own {@code Next}. */
final class EventActions {
    /** All other variables are ghosts. {@code TraceRaft.tla} explains why they may keep their initial values. */
    private static final Set<String> CHANGING = Set.of("nodes", "network", "line", "sent");

    private final Spec spec;

    /** Those of LogNext, which replace the ones of Next whose guards a log cannot show, and those of Next. */
    private final List<List<Disjunct>> relations;

    /**
     * An action, which guards may precede.
     *
     * @param choices the quantifiers around it, outermost first
     * @param formula the guards and the action
     */
    private record Disjunct(List<Action.Quantifier> choices, Action formula, Action.Named action) {}

    EventActions(Spec spec) {
        this.spec = spec;
        relations = Stream.of("LogNext", "Next")
                .filter(name -> spec.arity(name).isPresent())
                .map(name -> spec.action(name, List.of()))
                .flatMap(relation -> relation.parts().stream())
                .map(body -> disjuncts(body, List.of()).toList())
                .toList();
    }

    /**
     * The step that the next line names.
     *
     * @param events the fields of each type of event
     * @throws BadInputException if an event has no action that fits
     */
    Action next(Map<String, List<String>> events) {
        List<Action> steps = new ArrayList<>(List.of(spec.action("InitLine", List.of())));
        events.forEach((type, fields) -> {
            List<Action> ways =
                    disjunctsFor(type).stream().map(each -> step(each, fields)).toList();
            steps.add(and(spec.action("Is", List.of(text(type))), new Action.Or(ways, NOWHERE)));
        });
        return and(ghostsStay(), new Action.Or(steps, NOWHERE));
    }

    private Action ghostsStay() {
        Variables variables = spec.variables();
        return and(IntStream.range(0, variables.size())
                .filter(i -> !CHANGING.contains(variables.names().get(i)))
                .mapToObj(i -> new Action.Assign(
                        variables.open().get(i), Term.read(variables.now().get(i)), NOWHERE))
                .toArray(Action[]::new));
    }

    private static Stream<Disjunct> disjuncts(Action formula, List<Action.Quantifier> around) {
        return switch (formula) {
            case Action.Or or -> or.disjuncts().stream().flatMap(part -> disjuncts(part, around));
            case Action.Quantifier choice
            when choice.isExists() ->
                disjuncts(
                        choice.body(),
                        Stream.concat(around.stream(), Stream.of(choice)).toList());
            case Action.And and
            when !and.conjuncts().isEmpty() && and.conjuncts().getLast() instanceof Action.Named action ->
                Stream.of(new Disjunct(around, formula, action));
            case Action.Named action -> Stream.of(new Disjunct(around, formula, action));
            default -> Stream.of();
        };
    }

    private List<Disjunct> disjunctsFor(String event) {
        String name = spec.configuration().replacements().stream()
                .filter(replacement -> replacement.name().equals(event))
                .map(replacement -> replacement.other())
                .findFirst()
                .orElse(event);
        return relations.stream()
                .map(all -> all.stream()
                        .filter(each -> each.action.definition().name().equals(name))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseThrow(() -> new BadInputException("Next has no action for the event " + event));
    }

    /**
     * An action for the arguments of the line.
     *
     * @param fields the fields of the event. They are the action's parameters, which may leave out {@code node}
     */
    private Action step(Disjunct disjunct, List<String> fields) {
        List<Action.Argument> arguments = disjunct.action.arguments().get();
        List<String> given = fields.stream()
                .filter(field -> arguments.size() == fields.size() || !field.equals("node"))
                .toList();
        Action step = disjunct.formula;
        int bound = 0;
        for (Action.Quantifier choice : disjunct.choices.reversed()) {
            int index = indexOf(choice.slot(), arguments);
            if (index < 0 || index >= given.size()) {
                step = exists(choice, choice.set(), step);
            } else {
                step = fromEvent(choice, given.get(index), step);
                bound++;
            }
        }
        if (bound != arguments.size() || bound != given.size()) {
            throw new BadInputException("%s in Next: expected a quantified variable for each of %s, found %d in %s"
                    .formatted(
                            disjunct.action.definition().name(),
                            given,
                            bound,
                            arguments.stream().map(Action.Argument::name).toList()));
        }
        return step;
    }

    /** The first argument that is just this variable; -1 if none is. */
    private static int indexOf(Slot variable, List<Action.Argument> arguments) {
        return IntStream.range(0, arguments.size())
                .filter(i -> arguments.get(i).value().isLeaf()
                        && arguments.get(i).value().reads().has(variable))
                .findFirst()
                .orElse(-1);
    }

    /**
     * {@code \E c \in Command : Put(c)} becomes {@code \E c \in {Event.command} : c \in Command /\ Put(c)}, so the set
     * may be infinite.
     */
    private Action fromEvent(Action.Quantifier choice, String field, Action body) {
        Term logged = Term.primitive(Primitive.APPLY, choice.place(), spec.value("Event", List.of()), text(field));
        Term isAllowed = Term.primitive(Primitive.CONTAINS, choice.place(), Term.read(choice.slot()), choice.set());
        return exists(choice, Term.primitive(Primitive.SET, NOWHERE, logged), and(new Action.Test(isAllowed), body));
    }

    private static Action exists(Action.Quantifier choice, Term set, Action body) {
        return new Action.Quantifier(true, choice.slot(), choice.names(), set, body, choice.place());
    }

    private static Action and(Action... conjuncts) {
        return new Action.And(List.of(conjuncts), NOWHERE);
    }

    private Term text(String string) {
        return Term.constant(spec.values().string(string));
    }
}
