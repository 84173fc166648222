package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.Action;
import dev.quorate.checker.engine.SpecGraph.Call;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Similar;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The class under test: finds the method for each action, and converts between the values of the spec and those of the
 * code.
 */
final class Implementation {
    private final String spec;
    private final Class<?> type;
    private final List<Method> methods;
    private final Method stateMethod;
    private final Codec<Object> codec;

    /** The variables to compare, each with the codec for the component of that name. */
    private final Map<String, Codec.Component> compared = new LinkedHashMap<>();

    private final Set<String> notCompared;

    /** The values that each variable takes, in the form in which the code shows them. */
    private final Map<String, Map<Value, Value>> shown = new HashMap<>();

    private final Map<String, Map<Value, Value>> originals = new HashMap<>();
    private final Map<Call, Lookup> events = new HashMap<>();
    private final Map<Action, Boolean> takesChoices = new HashMap<>();
    private final Set<String> byParts = new TreeSet<>();

    /** For a part of an action that has a method: that action. */
    private final Map<Action, Action> hiddenBy = new LinkedHashMap<>();

    /** The methods that carry out actions. */
    private final Map<Method, Action> actions = new LinkedHashMap<>();

    private final Map<List<Object>, Event> known = new HashMap<>();
    private final Map<Action, Set<Call>> missing = new LinkedHashMap<>();

    /** The next-state relation, if some of its steps have no other name. */
    private String unnamed;

    /**
     * Finds out what a class has to offer.
     *
     * @param spec the name of the spec, for messages
     * @param initial an initial state, which has all variables
     * @throws BadInputException if the class has no method {@code state()} that returns a record of variables
     */
    Implementation(String spec, Class<?> type, State initial) {
        this.spec = spec;
        this.type = type;
        methods = methods(type);
        stateMethod = methods.stream()
                .filter(method -> method.getName().equals("state") && method.getParameterCount() == 0)
                .filter(method -> method.getReturnType().isRecord())
                .findFirst()
                .orElseThrow(
                        () -> new BadInputException("%s has no method state() that returns a record; for example:\n\n%s"
                                .formatted(type.getSimpleName(), stateSketch(initial))));
        stateMethod.setAccessible(true);
        codec = codec(stateMethod.getReturnType(), stateMethod.getReturnType().getSimpleName());
        notCompared = new LinkedHashSet<>(initial.values().keySet());
        for (Codec.Component component : codec.components()) {
            notCompared.remove(component.name());
            if (!initial.values().containsKey(component.name())) {
                throw new BadInputException("%s.%s is not a variable of %s, which has %s"
                        .formatted(
                                stateMethod.getReturnType().getSimpleName(),
                                component.name(),
                                spec,
                                String.join(", ", initial.values().keySet())));
            }
            compared.put(component.name(), component);
            shown.put(component.name(), new IdentityHashMap<>());
            originals.put(component.name(), new HashMap<>());
        }
    }

    private static List<Method> methods(Class<?> type) {
        List<Method> methods = new ArrayList<>();
        for (Class<?> c = type; c != Object.class && c != null; c = c.getSuperclass()) {
            Arrays.stream(c.getDeclaredMethods())
                    .filter(method -> !method.isSynthetic())
                    .forEach(methods::add);
        }
        Arrays.stream(type.getMethods())
                .filter(method -> method.isDefault() && !method.isSynthetic())
                .forEach(methods::add);
        return methods;
    }

    /** The codec for a type of the code. */
    static Codec<Object> codec(java.lang.reflect.Type type, String name) {
        try {
            return Codec.ofText(type, name);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    private static String stateSketch(State initial) {
        JavaSketch sketch = new JavaSketch();
        Map<String, List<Value>> variables = new LinkedHashMap<>();
        initial.values().forEach((name, value) -> variables.put(name, List.of(value)));
        return "    " + sketch.record("State", variables) + "\n\n    State state() {\n        return new State("
                + String.join(", ", variables.keySet()) + ");\n    }";
    }

    /** The simple name of the class. */
    String name() {
        return type.getSimpleName();
    }

    /** The names of the variables that the code does not show. */
    Set<String> notCompared() {
        return notCompared;
    }

    /** A state of the spec, as the code would show it. */
    Value shown(State state) {
        Map<String, Value> values = new LinkedHashMap<>();
        compared.keySet()
                .forEach(name -> values.put(name, shown(name, state.values().get(name))));
        return Value.record(values);
    }

    private Value shown(String variable, Value value) {
        Value known = shown.get(variable).get(value);
        if (known != null) {
            return known;
        }
        Codec.Component component = compared.get(variable);
        java.lang.reflect.Type wanted = component.accessor().getGenericReturnType();
        Value fitted = Fitting.fit(wanted, value);
        try {
            component.codec().decode(fitted);
        } catch (MismatchException e) {
            throw new BadInputException(
                    "the variable %s of %s does not fit the Java type %s. %s. A type that fits: %s"
                            .formatted(
                                    variable, spec, JavaSketch.name(wanted), e.getMessage(), fitting(variable, value)),
                    e);
        }
        Value other = originals.get(variable).putIfAbsent(fitted, value);
        if (other != null && !other.equals(value)) {
            throw new BadInputException("the variable %s of %s has the values %s and %s, which are the same in Java"
                    .formatted(variable, spec, other, value));
        }
        shown.get(variable).put(value, fitted);
        return fitted;
    }

    private static String fitting(String variable, Value value) {
        JavaSketch sketch = new JavaSketch();
        String type = sketch.type(variable, List.of(value));
        return type
                + sketch.records().stream().map(record -> ", with " + record).collect(Collectors.joining());
    }

    /** The state that an instance returns. */
    Object state(Object instance) throws InvocationTargetException, IllegalAccessException {
        Object state = stateMethod.invoke(instance);
        if (state == null) {
            throw new BadInputException(name() + ".state() returned null");
        }
        return state;
    }

    /** The value of a state that the code returned. */
    Value value(Object state) {
        try {
            // A record of a sealed interface has a further field for its type.
            Map<String, Value> variables = new HashMap<>(Words.fields(codec.encode(state)));
            variables.keySet().retainAll(compared.keySet());
            return Value.record(variables);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(name() + ".state(): " + e.getMessage(), e);
        }
    }

    /**
     * An event for a step of the spec.
     *
     * @param call the action that has the method
     * @param taken the same with the choices that the method takes
     */
    record Match(Event event, Call call, Call taken) {}

    /**
     * The events for a step, from the outermost action that has a method. There are several if different choices lead
     * to the same state.
     *
     * @param calls the actions that the step belongs to. The outermost one is {@code Next}, which counts only for steps
     *     without a name
     * @param choices adds the choices to a call, in each possible way
     * @param isEnabled false for a disabled action. Arguments that do not fit the method's types then give no event
     * @return none if the code has no method for it
     * @throws BadInputException if the arguments of an enabled action do not fit
     */
    List<Match> events(List<Call> calls, Function<Call, List<Call>> choices, boolean isEnabled) {
        List<Call> named = named(calls);
        for (int i = 0; i < named.size(); i++) {
            Call call = named.get(i);
            List<Call> ways = takesChoices(call.action()) ? choices.apply(call) : List.of();
            List<Match> matches = new ArrayList<>();
            for (Call way : ways.isEmpty() ? List.of(call) : ways) {
                match(call, way, isEnabled).ifPresent(matches::add);
            }
            if (!matches.isEmpty()) {
                named.subList(i + 1, named.size()).forEach(part -> hiddenBy.putIfAbsent(part.action(), call.action()));
                if (isEnabled) {
                    named.subList(0, i)
                            .forEach(outer -> byParts.add(outer.action().name()));
                }
                return Collections.unmodifiableList(matches);
            } else if (!isEnabled && hasAction(call.action().simpleName())) {
                break;
            }
        }
        return List.of();
    }

    private static List<Call> named(List<Call> calls) {
        return calls.subList(calls.size() == 1 ? 0 : 1, calls.size());
    }

    /** The actions that have no method, and that the methods of their parts carry out. */
    Set<String> byParts() {
        // An instance, or an MC module, has the spec's Next as a part of its own.
        byParts.removeIf(name -> name.equals("Next") || name.endsWith("!Next"));
        return byParts;
    }

    private boolean takesChoices(Action action) {
        return takesChoices.computeIfAbsent(action, unknown -> {
            int count = action.parameters().size();
            // If no call fits one of these, the report must say that it was never called.
            overloads(action).stream()
                    // A subclass overrides these with other types.
                    .filter(method ->
                            Arrays.stream(method.getGenericParameterTypes()).noneMatch(TypeVariable.class::isInstance))
                    .forEach(method -> actions.putIfAbsent(method, action));
            return methods(action.simpleName()).anyMatch(method -> method.getParameterCount() > count);
        });
    }

    /** Finds the method that takes the most choices. */
    private Optional<Match> match(Call call, Call way, boolean isEnabled) {
        for (int count = way.arguments().size(); count >= call.arguments().size(); count--) {
            Call taken = way.first(count);
            Lookup found = events.computeIfAbsent(taken, this::lookUp);
            if (found.event != null) {
                return Optional.of(new Match(found.event, call, taken));
            } else if (found.mismatch != null && isEnabled) {
                throw found.mismatch;
            } else if (found.mismatch != null) {
                break;
            }
        }
        return Optional.empty();
    }

    /** The event for a call, or why its methods do not fit. Both are null if it has no method. */
    private record Lookup(Event event, BadInputException mismatch) {}

    /**
     * Finds the method whose types fit. Two disjuncts of an action may choose values of different types.
     *
     * @throws BadInputException if two methods of one name fit, because only one would be tested
     */
    private Lookup lookUp(Call call) {
        List<Event> fitting = new ArrayList<>();
        BadInputException mismatch = null;
        for (Method method : overloads(call.action())) {
            try {
                fitting.add(bind(call, method));
            } catch (BadInputException e) {
                mismatch = mismatch == null ? e : mismatch;
            }
        }
        if (fitting.isEmpty()) {
            return new Lookup(null, mismatch);
        }
        Method method = fitting.getFirst().method();
        if (fitting.size() > 1 && fitting.get(1).method().getName().equals(method.getName())) {
            throw new BadInputException(
                    ("%s has two methods %s that fit %s, with the parameters %s and %s, and the test"
                                    + " can call only one. Make the one private that it should not call")
                            .formatted(
                                    name(),
                                    method.getName(),
                                    call,
                                    parameters(method),
                                    parameters(fitting.get(1).method())));
        }
        actions.putIfAbsent(method, call.action());
        return new Lookup(fitting.getFirst(), null);
    }

    /**
     * Notes that a step needs a method: for the outermost action that a method is named after, or else the innermost.
     *
     * @param choices adds the choices to a call, in each way to take the step
     */
    void needs(List<Call> calls, Function<Call, List<Call>> choices) {
        Call call = named(calls).stream()
                .filter(each -> methods.stream()
                        .anyMatch(method ->
                                method.getName().equalsIgnoreCase(each.action().simpleName())))
                .findFirst()
                .orElse(calls.getLast());
        List<Call> ways = choices.apply(call);
        for (Call way : ways.isEmpty() ? List.of(call) : ways) {
            missing.computeIfAbsent(way.action(), action -> new LinkedHashSet<>())
                    .add(way);
        }
        unnamed = calls.size() > 1 ? unnamed : call.action().name();
    }

    /** The methods of a name, in upper or lower case. A private one is a helper, and does not count. */
    Stream<Method> methods(String name) {
        return methods.stream()
                .filter(method -> method.getName().equalsIgnoreCase(name))
                .filter(method -> !isPrivate(method) && !method.equals(stateMethod));
    }

    private static boolean isPrivate(Method method) {
        return Modifier.isPrivate(method.getModifiers());
    }

    /** The methods for an action, without the overridden ones. Those with exactly its name come first. */
    private List<Method> overloads(Action action) {
        Set<List<?>> signatures = new HashSet<>();
        return methods(action.simpleName())
                .filter(method ->
                        method.getParameterCount() == action.parameters().size())
                .filter(method -> signatures.add(List.of(method.getName(), List.of(method.getParameterTypes()))))
                .sorted(Comparator.comparing(method -> !method.getName().equals(action.simpleName())))
                .toList();
    }

    /** Whether a method of this name carries out an action. */
    boolean hasAction(String name) {
        return methods(name).anyMatch(actions::containsKey);
    }

    /** The name of the action of each method, with the parameters if it has several methods. */
    Map<Method, String> actions() {
        Map<Method, String> names = new LinkedHashMap<>();
        actions.forEach((method, action) -> {
            boolean isAlone =
                    methods(method.getName()).filter(actions::containsKey).count() == 1;
            names.put(method, action.simpleName() + (isAlone ? "" : parameters(method)));
        });
        return names;
    }

    private static String parameters(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private Event bind(Call call, Method method) {
        method.setAccessible(true);
        Parameter[] parameters = method.getParameters();
        List<Object> key = new ArrayList<>(List.of(method));
        List<Supplier<Object>> arguments = new ArrayList<>();
        for (int i = 0; i < parameters.length; i++) {
            String where = "%s.%s(%s)"
                    .formatted(
                            name(), method.getName(), call.action().parameters().get(i));
            java.lang.reflect.Type wanted = parameters[i].getParameterizedType();
            Value value = call.arguments().get(i);
            Value fitted = Fitting.fit(wanted, value);
            Codec<Object> argument = codec(wanted, where);
            arguments.add(() -> argument.decode(fitted));
            try {
                argument.decode(fitted);
            } catch (MismatchException e) {
                throw new BadInputException(
                        "%s has the Java type %s, which does not fit %s. %s. A type that fits: %s"
                                .formatted(
                                        where,
                                        JavaSketch.name(wanted),
                                        call,
                                        e.getMessage(),
                                        fitting(call.action().parameters().get(i), value)),
                        e);
            }
            key.add(fitted);
        }
        return known.computeIfAbsent(key, unknown -> new Event(call, method, arguments));
    }

    /**
     * Reports the actions that need a method but have none, and the methods that the method of an outer action hides.
     *
     * @throws BadInputException if there are any
     */
    void refuseMissing() {
        if (missing.isEmpty()) {
            hiddenBy.forEach(this::refuseHidden);
            return;
        }
        JavaSketch sketch = new JavaSketch();
        List<String> lines = new ArrayList<>();
        missing.forEach((action, calls) -> lines.add(sketch.method(action, calls) + similar(action)));
        lines.addAll(sketch.records());
        throw new BadInputException("%s has no method for %s of %s. Add:\n\n    %s\n"
                .formatted(
                        name(),
                        missing.size() == 1 ? "the action " + names(missing.keySet()) : missing.size() + " actions",
                        spec,
                        String.join("\n    ", lines)));
    }

    /** The methods that carry out no action. */
    Stream<Method> unused() {
        return methods.stream().filter(method -> !isPrivate(method) && !hasAction(method.getName()));
    }

    private void refuseHidden(Action part, Action whole) {
        if (methods(part.simpleName()).findAny().isPresent() && !hasAction(part.simpleName())) {
            throw new BadInputException(("%s has methods for both %s and its part %s, and the test can call only one."
                            + " Make the one private that it should not call")
                    .formatted(name(), whole.name(), part.name()));
        }
    }

    private static String names(Collection<Action> actions) {
        return actions.stream().map(Action::name).collect(Collectors.joining(", "));
    }

    /** Names a method that was probably meant for an action. */
    private String similar(Action action) {
        if (action.name().equals(unnamed)) {
            return "  // better: name each part of " + action.name() + " in the spec, as in Increase == x' = x + 1";
        }
        String wanted = Fitting.folded(action.name());
        return methods.stream()
                .filter(method -> !actions.containsKey(method))
                .filter(method ->
                        Similar.distance(Fitting.folded(method.getName()), wanted) <= Math.min(2, wanted.length() / 3))
                .findFirst()
                .map(method -> "  // instead of " + (isPrivate(method) ? "the private " : "") + method.getName()
                        + parameters(method))
                .orElse("");
    }
}
