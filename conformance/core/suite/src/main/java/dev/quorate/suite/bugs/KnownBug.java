package dev.quorate.suite.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Planted;
import dev.quorate.bugs.PlantedBug;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.transition.StepChecker;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A bug of the {@link BugCatalog}.
 *
 * @param name its name, such as {@code raft/forgotten-vote}
 * @param about what it does, and where it was seen
 * @param family what it has in common with the other bugs of its protocol
 * @param code the method with the bug
 */
public record KnownBug(String name, Bug about, Planted family, Method code) {
    private static final String OURS = "dev.quorate.";

    /** The code of the protocols, and what binds it to the specs. */
    private static final List<String> PROTOCOLS =
            List.of("paxos.", "raft.", "replication.", "zab.", "bugs.protocols.", "suite.");

    /** The same for the state machines of the core. Any other is copied with the package of {@link Planted#in}. */
    private static final List<String> MACHINES = List.of("forwarding.", "kv.", "zab.", "bugs.protocols.", "suite.");

    static KnownBug of(Method code) {
        Planted family = code.getDeclaringClass().getAnnotation(Planted.class);
        String name = code.getName().replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
        return new KnownBug(family.spec() + "/" + name, code.getAnnotation(Bug.class), family, code);
    }

    /** The class in which it is planted. */
    public Class<?> type() {
        return about.in() == Planted.class ? family.in() : about.in();
    }

    /** The class with the bug. */
    public PlantedBug plant() {
        return PlantedBug.of(type(), about.method(), code);
    }

    /** Whether the bug is in a state machine, and not in a protocol or the server. */
    public boolean isOfMachine() {
        return MachineBinding.of(family.spec()).isPresent();
    }

    /** The protocol with the bug. */
    public Binding<?, ?, ?> binding() {
        return (Binding<?, ?, ?>) bindingIn(PROTOCOLS);
    }

    /** The state machine with the bug. */
    public MachineBinding machine() {
        return (MachineBinding) bindingIn(MACHINES);
    }

    /** A copy of a class and its package, which uses the protocol with the bug. */
    public Class<?> copyOf(Class<?> user) throws ClassNotFoundException {
        return load(user, PROTOCOLS);
    }

    private Class<?> load(Class<?> user, List<String> packages) throws ClassNotFoundException {
        List<String> copied = Stream.concat(
                        packages.stream().map(OURS::concat),
                        Stream.of(user, code.getDeclaringClass(), family.in()).map(type -> type.getPackageName() + "."))
                .toList();
        return plant().loader(type -> copied.stream().anyMatch(type::startsWith))
                .loadClass(user.getName());
    }

    private Object bindingIn(List<String> packages) {
        Class<?> correct = StepChecker.bindingOf(family.spec()).orElseThrow();
        try {
            return load(correct, packages).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(name + " cannot be loaded", e);
        }
    }

    /**
     * Calls a public static method in a copy of all our code that has the bug. Arguments and results can only be of the
     * JDK's types or TLA+ values, because the copy has its own version of all other types.
     */
    public Object call(Class<?> type, String method, Object... arguments) {
        return plant().call(OURS, Value.class, type, method, arguments);
    }

    @Override
    public String toString() {
        return name;
    }

    /** Checks the code with this bug against a model. */
    public StepChecker checker(Model model) {
        return isOfMachine() ? new StepChecker(machine(), model) : new StepChecker(binding(), model);
    }
}
