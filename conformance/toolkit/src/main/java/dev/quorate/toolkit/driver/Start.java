package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.checker.value.Value;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Creates instances of the code under test. */
final class Start {
    private final WithConstants<Object> code;
    private final SpecGraph graph;

    /** The type of the constructor's argument; null if it has none. */
    private final Type wanted;

    private final Map<State, Object> constants = new HashMap<>();

    private final List<State> initial;
    private final boolean choosesState;

    private Start(WithConstants<Object> code, SpecGraph graph, Type wanted) {
        this.code = code;
        this.graph = graph;
        this.wanted = wanted;
        initial = graph.initial();
        choosesState = wanted instanceof Class<?> type
                && type.isRecord()
                && Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .anyMatch(initial.get(0).values()::containsKey);
    }

    /** Code that needs no constants. */
    static Start of(Supplier<?> code, SpecGraph graph) {
        return new Start(constants -> code.get(), graph, null);
    }

    /** Code that is created from the constants. */
    @SuppressWarnings("unchecked") // The type of the argument is checked at run time.
    static Start of(WithConstants<?> code, SpecGraph graph) {
        return new Start((WithConstants<Object>) code, graph, argument(code));
    }

    private static Type argument(WithConstants<?> code) {
        try {
            Method method = code.getClass().getDeclaredMethod("writeReplace");
            method.setAccessible(true);
            SerializedLambda lambda = (SerializedLambda) method.invoke(code);
            ClassLoader loader = code.getClass().getClassLoader();
            Class<?> type = MethodType.fromMethodDescriptorString(lambda.getInstantiatedMethodType(), loader)
                    .parameterType(0);
            if (lambda.getImplMethodName().equals("<init>")) {
                Class<?> created = Class.forName(lambda.getImplClass().replace('/', '.'), false, loader);
                Class<?>[] parameters = MethodType.fromMethodDescriptorString(lambda.getImplMethodSignature(), loader)
                        .parameterArray();
                Constructor<?> constructor = created.getDeclaredConstructor(parameters);
                return constructor.getGenericParameterTypes()[parameters.length - 1];
            }
            return type;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new BadInputException(
                    "cannot find out which constants the code needs; pass a constructor, such as TwoPhase::new", e);
        }
    }

    /** Whether the code is told in which of the spec's initial states it begins. */
    boolean choosesState() {
        return choosesState;
    }

    /** The initial states to create instances for. If the code is not told its state, one is enough. */
    List<State> states() {
        return choosesState ? initial : initial.subList(0, 1);
    }

    /** What distinguishes an initial state from the others; empty if the code has always the same. */
    String describe(State state) {
        return states().size() == 1
                ? ""
                : state.values().entrySet().stream()
                        .filter(variable -> initial.stream()
                                .anyMatch(other ->
                                        !other.values().get(variable.getKey()).equals(variable.getValue())))
                        .map(variable -> variable.getKey() + " = " + variable.getValue())
                        .collect(Collectors.joining(", ", "in the beginning, ", ""));
    }

    /** The class of the instances. */
    Class<?> type() {
        Object instance = create(initial.get(0));
        if (instance instanceof AutoCloseable closeable) {
            // If this fails, so does the first run, which says how.
            Run.closeQuietly(closeable);
        }
        return instance.getClass();
    }

    /** Creates an instance. */
    Object create(State state) {
        return code.create(wanted == null ? null : constants.computeIfAbsent(state, this::constants));
    }

    private Object constants(State state) {
        Value value = null;
        if (wanted instanceof Class<?> type && type.isRecord()) {
            Map<String, Value> fields = new TreeMap<>();
            for (RecordComponent component : type.getRecordComponents()) {
                named(component.getName(), state).ifPresent(found -> fields.put(component.getName(), found));
            }
            if (fields.size() == type.getRecordComponents().length) {
                value = Value.record(fields);
            }
        }
        List<String> names = graph.constants();
        if (value == null && names.size() == 1) {
            value = graph.constant(names.get(0)).orElse(null);
        }
        if (value == null) {
            throw new BadInputException(
                    "the constructor takes %s; write a record whose components are constants of the spec: %s"
                            .formatted(JavaSketch.name(wanted), String.join(", ", names)));
        }
        try {
            return Codec.ofText(wanted, "the constructor's argument").decode(Fitting.fit(wanted, value));
        } catch (MismatchException | IllegalArgumentException e) {
            throw new BadInputException("the constants do not fit the constructor. " + e.getMessage(), e);
        }
    }

    private Optional<Value> named(String name, State state) {
        return graph.constant(name).or(() -> Optional.ofNullable(state.values().get(name)));
    }
}
