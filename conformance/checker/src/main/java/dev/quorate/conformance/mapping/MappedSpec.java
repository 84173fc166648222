package dev.quorate.conformance.mapping;

import dev.quorate.conformance.mapping.Mapping.Check;
import dev.quorate.conformance.mapping.Mapping.Rule;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.ModelFile;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.PartialValue;
import dev.quorate.conformance.tlc.Routes;
import dev.quorate.conformance.tlc.SpecActions.Branch;
import dev.quorate.conformance.tlc.SpecActions.Call;
import dev.quorate.conformance.tlc.SpecEvaluator;
import dev.quorate.conformance.tlc.TlcMaker;
import dev.quorate.conformance.tlc.TlcMessages;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.validation.GeneratedModule;
import dev.quorate.conformance.value.Likeness;
import dev.quorate.conformance.value.Value;
import dev.quorate.conformance.value.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A spec together with the expressions of a mapping file. A module that extends the spec defines them, so TLC checks and
 * evaluates them like the rest of the spec.
 */
final class MappedSpec {
    private static final String MODULE = "MappedLog";
    private static final Pattern PLACE = Pattern.compile(MODULE + "\\.tla:(\\d+):\\d+: ");
    private static final int LONGEST_VALUE = 80;

    /** The number of choices of arguments that are tried only to explain a failure. */
    private static final int FEW_CHOICES = 10_000;

    private final Mapping mapping;
    private final List<Path> library;
    private final SpecEvaluator evaluator;
    private final Routes routes;
    private final Map<String, List<String>> names;
    private final Map<Value, Value> modelValues = new HashMap<>();

    /** The definition of each expression. Its parameters are those of the action, if any, and then the fields. */
    private final Map<Definition, SpecEvaluator.Definition> definitions = new HashMap<>();

    /** An expression, and the names of the action's parameters that it may use. */
    private record Definition(Expression expression, List<String> parameters) {}

    /**
     * A step of the spec.
     *
     * @param calls the action, and the definitions that lead to it
     * @param after the state after it
     * @param differences where the line says something else about the arguments or the state before
     */
    record Step(List<Call> calls, GraphState after, List<String> differences) {
        Step(List<Call> calls, GraphState after) {
            this(calls, after, List.of());
        }

        /** Both steps, one after the other. */
        Step then(Step next) {
            return new Step(
                    Stream.concat(calls.stream(), next.calls.stream()).toList(),
                    next.after,
                    Stream.concat(differences.stream(), next.differences.stream())
                            .toList());
        }

        /** This step, with only those calls that another one has, too. */
        Step common(Step other) {
            Set<String> both = other.calls.stream().map(Call::name).collect(Collectors.toSet());
            return new Step(
                    calls.stream().filter(call -> both.contains(call.name())).toList(), after, differences);
        }
    }

    /**
     * Opens a spec.
     *
     * @throws BadInputException if TLC cannot evaluate the spec or the mapping
     */
    MappedSpec(Mapping mapping, List<Path> library) {
        this.mapping = mapping;
        this.library = library;
        SpecEvaluator plain = Routes.read(() -> SpecEvaluator.read(mapping.spec(), mapping.config(), library));
        names = plain.routes().names();
        Stream.concat(mapping.hidden().stream(), mapping.events().stream().flatMap(Rule::actions))
                .forEach(action -> check(action, plain));
        evaluator = Routes.read(this::extended);
        routes = evaluator.routes();
        SpecEvaluator.modelValues().forEach(name -> modelValues.put(Value.of(name), Value.model(name)));
    }

    private void check(ActionPattern action, SpecEvaluator plain) {
        List<String> parameters = names.get(action.name());
        if (parameters == null && !plain.isInitial(action.name())) {
            throw new BadInputException("%s: %s: the spec has no such action; it has %s"
                    .formatted(mapping.file(), action.name(), String.join(", ", names.keySet())));
        } else if (parameters != null
                && !action.arguments().isEmpty()
                && action.arguments().size() != parameters.size()) {
            throw new BadInputException("%s: %s: expected %d arguments (%s), found %d"
                    .formatted(
                            mapping.file(),
                            action.name(),
                            parameters.size(),
                            String.join(", ", parameters),
                            action.arguments().size()));
        }
    }

    /** Reads the spec again, extended by a module with all expressions. */
    private SpecEvaluator extended() {
        Map<Definition, String> all = new LinkedHashMap<>();
        List<String> module = new ArrayList<>();
        module.add("EXTENDS " + mapping.spec().getFileName().toString().replaceFirst("\\.tla$", ""));
        List<String> sources = new ArrayList<>(List.of("", ""));
        for (Definition definition : expressions()) {
            if (!all.containsKey(definition)) {
                String name = "LogValue" + (all.size() + 1);
                List<String> parameters = new ArrayList<>(definition.parameters);
                parameters.addAll(definition.expression.parameters());
                all.put(definition, name);
                module.add(name + (parameters.isEmpty() ? "" : "(" + String.join(", ", parameters) + ")") + " == "
                        + definition.expression.toTla().replace('\n', ' '));
                sources.add(definition.expression.text());
            }
        }
        try {
            SpecEvaluator read = GeneratedModule.read(
                    MODULE,
                    String.join("\n", module),
                    ModelFile.readText(mapping.config()),
                    Stream.concat(Stream.of(mapping.spec().toAbsolutePath().getParent()), library.stream())
                            .toList());
            all.forEach((definition, name) -> definitions.put(definition, read.definition(name)));
            return read;
        } catch (BadInputException e) {
            Matcher place = PLACE.matcher(e.getMessage());
            if (place.find()) {
                String source = sources.get(Integer.parseInt(place.group(1)) - 1);
                String problem = e.getMessage().substring(place.end()).strip();
                throw new BadInputException(mapping.file() + ": " + source + ": " + problem, e);
            }
            throw new BadInputException(mapping.file() + ": " + e.getMessage(), e);
        }
    }

    private List<Definition> expressions() {
        List<Definition> expressions = new ArrayList<>();
        mapping.start().ifPresent(start -> expressions.add(new Definition(Expression.of(start), List.of())));
        mapping.state().forEach(check -> add(check, List.of(), expressions));
        mapping.hidden().forEach(action -> add(action, expressions));
        for (Rule rule : mapping.events()) {
            rule.state().forEach(check -> add(check, List.of(), expressions));
            for (ActionPattern action : rule.actions().toList()) {
                add(action, expressions);
                rule.where().forEach(check -> add(check, names.getOrDefault(action.name(), List.of()), expressions));
            }
        }
        return expressions;
    }

    private static void add(Check check, List<String> parameters, List<Definition> expressions) {
        expressions.add(new Definition(check.spec(), parameters));
        expressions.add(new Definition(check.log(), List.of()));
    }

    private static void add(ActionPattern action, List<Definition> expressions) {
        action.arguments().stream()
                .filter(argument -> !argument.equals(Expression.UNKNOWN))
                .forEach(argument -> expressions.add(new Definition(argument, List.of())));
    }

    /** The names of the actions that should appear in a log. */
    List<String> loggedActions() {
        return names.keySet().stream()
                .filter(name -> isNamed(name) || routes.innermost().contains(name))
                .filter(name -> mapping.hidden().stream()
                        .noneMatch(hidden -> hidden.name().equals(name)))
                .toList();
    }

    private boolean isNamed(String name) {
        return mapping.events().stream()
                .flatMap(Rule::actions)
                .anyMatch(action -> action.name().equals(name));
    }

    /**
     * The states in which a log may start.
     *
     * @param most the greatest number of states
     */
    List<GraphState> start(int most) {
        if (mapping.start().isEmpty()) {
            return initial();
        }
        Expression start = Expression.of(mapping.start().get());
        try {
            return definitions.get(new Definition(start, List.of())).states(most).stream()
                    .map(state -> settled(state, state))
                    .toList();
        } catch (RuntimeException e) {
            throw new BadInputException(
                    "%s: start: cannot list the states that satisfy %s: %s"
                            .formatted(mapping.file(), start.text(), TlcMessages.of(e)),
                    e);
        }
    }

    /** The initial states of the spec. */
    List<GraphState> initial() {
        return evaluator.initialStates().stream()
                .map(state -> settled(state, state))
                .toList();
    }

    boolean isInitial(ActionPattern action) {
        return !names.containsKey(action.name());
    }

    private GraphState settled(GraphState from, GraphState to) {
        return evaluator.settled(from, to);
    }

    /**
     * Evaluates an action.
     *
     * @param what the line and the action, for a message
     * @throws BadInputException if TLC cannot evaluate it, or the log says too little about its arguments
     */
    List<Step> evaluate(Supplier<String> what, Supplier<List<Step>> steps) {
        try {
            return steps.get();
        } catch (BadInputException e) {
            throw e;
        } catch (Routes.TooManyChoices e) {
            throw new BadInputException(
                    ("%s: the log does not give %s, and there are too many values to try them all. Log the value and"
                                    + " pass it to the action in %s, or make the bound smaller")
                            .formatted(what.get(), e.getMessage(), mapping.file()),
                    e);
        } catch (RuntimeException e) {
            String problem = TlcMessages.of(e);
            String advice = problem.contains("non-enumerable quantifier bound")
                    ? "\nA log can give only the arguments of an action. Move this quantifier out of the action."
                    : "";
            throw new BadInputException(what.get() + ": TLC cannot evaluate the spec: " + problem + advice, e);
        }
    }

    /**
     * The steps by an action, as far as a line tells its arguments.
     *
     * @param where what else the line says about the arguments and the state before
     * @param bounds is told whether the arguments are in the bounds of the quantifiers
     * @throws Routes.TooManyChoices if the line says too little about the arguments
     */
    List<Step> steps(
            ActionPattern action, List<Check> where, Fields line, GraphState state, Consumer<Routes.Found> bounds) {
        Routes.Found found =
                routes.find(action.name(), arguments(action, where, line, state), state, Routes.MOST_CHOICES);
        bounds.accept(found);
        List<Step> steps = new ArrayList<>();
        for (Branch branch : found.branches()) {
            if (differences(where, branch.last(), line, state).isEmpty()) {
                steps.addAll(steps(branch, state, List.of(), Routes.MOST_CHOICES));
            }
        }
        return steps;
    }

    /** The same, together with steps that differ from {@code where}, as far as these can be listed. */
    List<Step> similarSteps(ActionPattern action, List<Check> where, Fields line, GraphState state) {
        try {
            List<PartialValue> arguments = arguments(action, List.of(), line, state);
            List<Step> steps = new ArrayList<>();
            for (Branch branch :
                    routes.find(action.name(), arguments, state, FEW_CHOICES).branches()) {
                steps.addAll(steps(branch, state, differences(where, branch.last(), line, state), FEW_CHOICES));
            }
            return steps;
        } catch (RuntimeException e) {
            // These steps only explain a failure. The verdict does not depend on them.
            return steps(action, where, line, state, found -> {});
        }
    }

    private List<Step> steps(Branch branch, GraphState state, List<String> differences, int most) {
        List<Step> steps = new ArrayList<>();
        routes.steps(
                branch, state, most, (calls, after) -> steps.add(new Step(calls, settled(state, after), differences)));
        return steps;
    }

    /** What a line says about each parameter of an action. */
    private List<PartialValue> arguments(ActionPattern action, List<Check> where, Fields line, GraphState state) {
        List<String> parameters = names.get(action.name());
        List<PartialValue> known = new ArrayList<>(Collections.nCopies(parameters.size(), PartialValue.UNKNOWN));
        for (int i = 0; i < action.arguments().size(); i++) {
            Expression argument = action.arguments().get(i);
            if (!argument.equals(Expression.UNKNOWN)) {
                known.set(i, value(argument, line, state).map(PartialValue::of).orElse(PartialValue.UNKNOWN));
            }
        }
        for (Check check : where) {
            List<PartialValue> more = value(check.log(), line, state)
                    .map(log -> definitions
                            .get(new Definition(check.spec(), parameters))
                            .arguments(known.size(), log))
                    .orElse(List.of());
            for (int i = 0; i < more.size(); i++) {
                known.set(i, known.get(i).and(more.get(i)));
            }
        }
        return known;
    }

    /** Whether a step is within the constraints of the model. */
    boolean isWithinModel(GraphState from, GraphState to) {
        return evaluator.isWithinModel(from, to);
    }

    /**
     * All steps that the spec allows in a state.
     *
     * @throws Routes.TooManyChoices if they cannot be listed
     */
    List<Step> steps(GraphState state) {
        return steps(routes.next(), state, List.of(), FEW_CHOICES);
    }

    /** The actions that the spec allows in a state, in the terms of the mapping where it has any. */
    SortedSet<String> allowed(GraphState state) {
        SortedSet<String> allowed = new TreeSet<>();
        for (String name : Stream.concat(
                        loggedActions().stream(), mapping.hidden().stream().map(ActionPattern::name))
                .toList()) {
            try {
                List<PartialValue> unknown = Collections.nCopies(names.get(name).size(), PartialValue.UNKNOWN);
                for (Branch branch :
                        routes.find(name, unknown, state, FEW_CHOICES).branches()) {
                    routes.steps(branch, state, FEW_CHOICES, (calls, after) -> allowed.add(label(calls)));
                }
            } catch (RuntimeException e) {
                // Its arguments cannot be listed, or TLC cannot evaluate it here. The verdict does not depend on that.
                allowed.add("perhaps " + name + " with some arguments");
            }
        }
        return allowed;
    }

    private String label(List<Call> calls) {
        return calls.stream()
                .filter(call -> isNamed(call.name()))
                .reduce((outer, inner) -> inner)
                .orElse(calls.get(calls.size() - 1))
                .toString();
    }

    /** Where a state differs from what a line says; one sentence for each difference. */
    List<String> differences(List<Check> checks, Fields line, GraphState state) {
        return differences(checks, null, line, state);
    }

    private List<String> differences(List<Check> checks, Call call, Fields line, GraphState state) {
        List<String> differences = new ArrayList<>();
        List<String> parameters = call == null ? List.of() : call.parameters();
        List<Object> arguments = call == null ? List.of() : call.arguments();
        for (Check check : checks) {
            Optional<Value> log = value(check.log(), line, state);
            if (log.isEmpty()) {
                continue;
            }
            String name = check.spec().filled(line);
            try {
                Optional<Value> spec = value(new Definition(check.spec(), parameters), arguments, line, state);
                if (spec.isPresent() && !Likeness.fits(spec.get(), log.get())) {
                    differences.add(name + ": the spec " + Words.cut(spec.get().toString(), LONGEST_VALUE)
                            + ", the log " + Words.cut(log.get().toString(), LONGEST_VALUE));
                }
            } catch (BadInputException e) {
                // Such as Head(queue) while the queue of the spec is empty.
                differences.add(name + ": the spec has no such value here, the log "
                        + Words.cut(log.get().toString(), LONGEST_VALUE));
            }
        }
        return differences;
    }

    /** The value of an expression; empty if the line lacks a field that is in it. */
    private Optional<Value> value(Expression expression, Fields line, GraphState state) {
        return expression.isField()
                ? line.get(expression.fields().get(0))
                : value(new Definition(expression, List.of()), List.of(), line, state);
    }

    private Optional<Value> value(Definition definition, List<Object> first, Fields line, GraphState state) {
        List<Object> arguments = new ArrayList<>(first);
        for (String field : definition.expression.fields()) {
            Optional<Value> value = line.get(field);
            if (value.isEmpty()) {
                return Optional.empty();
            }
            arguments.add(TlcMaker.of(value.get().rename(modelValues)));
        }
        try {
            return Optional.of(TlcValues.toValue(definitions.get(definition).value(state, arguments)));
        } catch (BadInputException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new BadInputException(
                    "%s: %s: TLC cannot evaluate it for this line: %s"
                            .formatted(mapping.file(), definition.expression.filled(line), TlcMessages.of(e)),
                    e);
        }
    }
}
