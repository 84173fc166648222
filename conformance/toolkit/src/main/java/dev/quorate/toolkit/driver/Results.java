package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.engine.SpecGraph.Action;
import dev.quorate.checker.engine.SpecGraph.Call;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Says what the methods of the code must return. */
final class Results {
    /** What the result of a method stands for. */
    enum Meaning {
        /** The method is void, or its result is ignored. */
        NOTHING,
        /** A boolean that says whether the action was carried out. */
        CARRIED_OUT,
        /** A value that the spec gives. */
        VALUE
    }

    private final SpecGraph graph;
    private final Implementation code;
    private final Consumer<String> undefined;

    /** For names of methods in lower case: what gives the result, or empty if the user wants it ignored. */
    private final Map<String, Optional<String>> named = new HashMap<>();

    private final Map<Method, Meaning> meanings = new HashMap<>();
    private final Map<Method, String> sources = new HashMap<>();
    private final Map<Method, Codec<Object>> codecs = new HashMap<>();
    private final Map<Method, Call> unexplained = new LinkedHashMap<>();
    private final Set<String> ignored = new TreeSet<>();
    private final Map<Edge, Set<Value>> allowed = new HashMap<>();

    /** All results that the spec has given so far. */
    private final Map<Method, Set<Value>> known = new HashMap<>();

    private record Edge(State from, Event event, State to) {}

    /**
     * Creates it from what the user has said.
     *
     * @param given for names of methods: what gives the result; empty to ignore it
     * @param undefined is told the name, such as {@code TakeResult}, that the spec lacks for a boolean method
     * @throws BadInputException if there is no such method that returns something
     */
    Results(SpecGraph graph, Implementation code, Map<String, Optional<String>> given, Consumer<String> undefined) {
        this.undefined = undefined;
        this.graph = graph;
        this.code = code;
        given.forEach((method, source) -> {
            if (code.methods(method).allMatch(found -> found.getReturnType() == void.class)) {
                throw new BadInputException(
                        "%s has no method %s that returns something".formatted(code.name(), method));
            }
            named.put(Fitting.folded(method), source);
        });
    }

    /** Whether the spec defines the result of an action, as {@code TakeResult} does for {@code Take}. */
    boolean isDefined(Action action) {
        return graph.arity(operator(action)).isPresent();
    }

    private static String operator(Action action) {
        return action.simpleName() + "Result";
    }

    Meaning meaning(Event event) {
        return meanings.computeIfAbsent(event.method(), method -> meaning(method, event.call()));
    }

    private Meaning meaning(Method method, Call call) {
        Class<?> type = method.getReturnType();
        String operator = operator(call.action());
        if (type == void.class || type == Void.class) {
            if (isDefined(call.action())) {
                ignored.add(operator);
            }
            return Meaning.NOTHING;
        }
        String name = Fitting.folded(method.getName());
        Optional<String> source = named.getOrDefault(name, graph.arity(operator).map(arity -> operator));
        if (source.isPresent()) {
            sources.put(method, source.get());
            codecs.put(method, Implementation.codec(Reply.typeOf(method), "the result of " + method.getName()));
            return Meaning.VALUE;
        } else if (named.containsKey(name)) {
            ignored.add("the result of " + method.getName());
        } else if (type == boolean.class || type == Boolean.class) {
            undefined.accept(operator);
            return Meaning.CARRIED_OUT;
        } else {
            unexplained.put(method, call);
        }
        return Meaning.NOTHING;
    }

    /**
     * Notes what the method must return for a step of the spec.
     *
     * @param taken the call with the choices that the method takes
     * @param ways the call with all its choices, for each way to take the step
     */
    void note(State from, Event event, State to, Call taken, Supplier<List<Call>> ways) {
        if (meaning(event) != Meaning.VALUE) {
            return;
        }
        String source = sources.get(event.method());
        Set<Value> values = allowed.computeIfAbsent(new Edge(from, event, to), edge -> new LinkedHashSet<>());
        Optional<Value> certain = value(source, taken, from, to);
        certain.ifPresentOrElse(
                values::add,
                () -> ways.get().forEach(way -> value(source, way, from, to).ifPresent(values::add)));
        known.computeIfAbsent(event.method(), method -> new LinkedHashSet<>()).addAll(values);
        if (values.isEmpty()) {
            throw new BadInputException(
                    ("%s cannot give the result of %s. It must be a variable, a parameter or choice of the action, or a"
                                    + " definition with no other parameters than these")
                            .formatted(source, taken));
        }
    }

    private Optional<Value> value(String source, Call call, State from, State to) {
        int parameter = call.action().parameters().indexOf(source);
        if (parameter >= 0) {
            return Optional.of(call.arguments().get(parameter));
        }
        return Optional.ofNullable(to.values().get(source))
                .or(() -> graph.arity(source)
                        .filter(arity -> arity <= call.arguments().size())
                        .map(arity -> graph.value(source, call.first(arity).arguments(), from, to)));
    }

    /** The results that the spec allows for a step; none if the result is not a value. */
    Set<Value> allowed(State from, Event event, State to) {
        return allowed.getOrDefault(new Edge(from, event, to), Set.of());
    }

    /** Whether a reply says that the code took this step of the spec, or at least does not deny it. */
    boolean fits(State from, Event event, State to, Reply reply) {
        return reply.thrown() == null
                && switch (meaning(event)) {
                    case NOTHING -> true;
                    case CARRIED_OUT -> Boolean.TRUE.equals(reply.value());
                    case VALUE ->
                        allowed(from, event, to).stream().anyMatch(value -> isSame(event.method(), value, reply));
                };
    }

    /** Whether the spec gives this result in some step. From {@code get}, null means that the key is absent. */
    boolean isResult(Event event, Reply reply) {
        return known.getOrDefault(event.method(), Set.of()).stream()
                .anyMatch(value -> isSame(event.method(), value, reply));
    }

    private boolean isSame(Method method, Value expected, Reply reply) {
        Type type = Reply.typeOf(method);
        if (reply.isEmpty()) {
            return Fitting.isAbsent(Fitting.content(type), expected);
        }
        try {
            return Fitting.fit(type, expected).equals(codecs.get(method).encode(reply.value()));
        } catch (IllegalArgumentException e) {
            // A part of the result is null, which no value of a spec is.
            return false;
        }
    }

    /** Whether a reply is right where the spec does not enable the event. A spec has no result for that case. */
    boolean fitsDisabled(Event event, Reply reply) {
        if (reply.thrown() != null) {
            return reply.mayRefuseDisabled();
        }
        return switch (meaning(event)) {
            case NOTHING -> true;
            case CARRIED_OUT -> !Boolean.TRUE.equals(reply.value());
            case VALUE -> reply.isEmpty() || !(reply.value() instanceof Optional);
        };
    }

    /**
     * Whether a reply says that the code has refused an enabled event.
     *
     * @param isQuery whether the event may leave the visible state as it is. Then an empty result is an answer
     */
    boolean refuses(Event event, Reply reply, boolean isQuery) {
        if (reply.thrown() != null) {
            return reply.mayRefuseEnabled();
        }
        return switch (meaning(event)) {
            case NOTHING -> false;
            case CARRIED_OUT -> Boolean.FALSE.equals(reply.value());
            case VALUE -> !isQuery && (reply.isEmpty() || Boolean.FALSE.equals(reply.value()));
        };
    }

    /**
     * What a reply tells the caller, in a form that can be compared: for an exception its class, and nothing for false or
     * an empty result. All other results that the user does not want compared are alike.
     */
    Optional<Object> answer(Event event, Reply reply) {
        Class<?> type = event.method().getReturnType();
        boolean isVoid = type == void.class || type == Void.class;
        if (reply.thrown() != null) {
            return Optional.of(reply.thrown().getClass());
        } else if (Boolean.FALSE.equals(reply.value()) || (reply.isEmpty() && !isVoid)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    meaning(event) == Meaning.VALUE ? codecs.get(event.method()).encode(reply.value()) : true);
        } catch (IllegalArgumentException e) {
            // A part of the result is null, so no step of the spec gives it. But the caller has got something.
            return Optional.of(reply.value());
        }
    }

    /** The results that the user does not want compared. */
    Set<String> ignored() {
        return ignored;
    }

    /**
     * Reports the methods whose results nothing was compared with.
     *
     * @throws BadInputException if there are any
     */
    void refuseUnexplained() {
        for (String name : code.unused().map(Method::getName).toList()) {
            String action = Character.toUpperCase(name.charAt(0)) + name.substring(1);
            if (graph.actions().stream().noneMatch(name::equalsIgnoreCase)
                    && (named.getOrDefault(Fitting.folded(name), Optional.empty())
                                    .isPresent()
                            || (graph.arity(action).isPresent()
                                    && graph.arity(action + "Result").isPresent()))) {
                throw new BadInputException(
                        "%s.%s was never called, so its result was not compared. Does Next lead to %s?"
                                .formatted(code.name(), name, action));
            }
        }
        if (!unexplained.isEmpty()) {
            throw new BadInputException(unexplained.entrySet().stream()
                    .map(method -> advice(method.getKey(), method.getValue()))
                    .collect(Collectors.joining("\n")));
        }
    }

    private String advice(Method method, Call call) {
        List<String> parameters = call.action().parameters();
        return """
                %1$s.%2$s returns %3$s, but nothing says which value is right. Add one of these:

                    .returning("%2$s", "name")  // a variable after the step, a choice of the action, or a definition
                    .ignoringResultOf("%2$s")

                Or define it in the spec or its MC module, where primes mean "after the step":

                    %4$sResult%5$s == …
                """.formatted(
                        code.name(),
                        method.getName(),
                        JavaSketch.name(method.getGenericReturnType()),
                        call.action().simpleName(),
                        parameters.isEmpty() ? "" : "(" + String.join(", ", parameters) + ")");
    }
}
