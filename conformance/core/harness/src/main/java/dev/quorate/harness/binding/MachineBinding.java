package dev.quorate.harness.binding;

import dev.quorate.checker.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Connects the Java code of a state machine to its spec, as a {@link Binding} does for a protocol. A state machine has
 * no nodes and no network. Instead, the variable {@code event} of its models holds all of a step: what the code gets,
 * and what it must compute.
 *
 * <p>{@link ServiceLoader} finds the implementations.
 */
public abstract class MachineBinding {
    private final String spec;
    private final Class<?> code;
    private final List<String> actions;
    private final List<String> environment;

    /**
     * Binds a state machine.
     *
     * @param spec the name of the spec
     * @param code the class that a report names if the code differs from the spec
     * @param actions the types of the requests that the code handles. A model must reach all, or list them under
     *     {@code @unreached}
     * @param environment the types of the events in which the code takes no part. Every other event must be compared
     */
    protected MachineBinding(String spec, Class<?> code, List<String> actions, List<String> environment) {
        this.spec = spec;
        this.code = code;
        this.actions = actions;
        this.environment = environment;
    }

    /** The name of the spec. */
    public final String spec() {
        return spec;
    }

    /** The class that a report names. */
    public final Class<?> code() {
        return code;
    }

    /** The types of the requests that the code handles. */
    public final List<String> actions() {
        return actions;
    }

    /** The types of the events in which the code takes no part. */
    public final List<String> environment() {
        return environment;
    }

    /** Executes the step of an event with the code, and compares the results with those in the event. */
    public abstract void take(Value event, Constants constants, Step step);

    /** Collects what happens in one step. */
    public interface Step {
        /**
         * Says what the code is about to get. Call it first, so that an exception can be explained.
         *
         * @param request a record whose field {@code type} is one of the {@link #actions}
         */
        void given(Value request, Value state);

        /** Names the case that this step covers, such as the type of its answer. */
        void covers(String name);

        /** Compares a result by {@code equals}. */
        void compare(String name, Object spec, Object code);
    }

    /** The binding of a spec, if there is one on the class path. */
    public static Optional<MachineBinding> of(String spec) {
        Optional<MachineBinding> found = all().stream()
                .filter(binding -> binding.spec().equals(spec))
                .reduce((one, other) -> {
                    throw Binding.twice(spec, one, other);
                });
        if (found.isPresent() && Binding.of(spec).isPresent()) {
            throw Binding.twice(spec, found.get(), Binding.of(spec).get());
        }
        return found;
    }

    /** Read only once, because a build may replace the jars while a check runs. */
    private static final class Providers {
        static final List<ServiceLoader.Provider<MachineBinding>> ALL =
                ServiceLoader.load(MachineBinding.class, MachineBinding.class.getClassLoader()).stream()
                        .toList();
    }

    /** The bindings on the class path. */
    public static List<MachineBinding> all() {
        return Providers.ALL.stream().map(ServiceLoader.Provider::get).toList();
    }
}
