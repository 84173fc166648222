package dev.quorate.toolkit.driver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quorate.checker.model.BadInputException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jetbrains.lincheck.jvm.agent.LincheckClassFileTransformer;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;

/**
 * Makes sure that Lincheck watches the code. To watch a class, it adds calls to its methods. If that fails, it only logs a
 * warning, and then sees no race in that class. Use this only while Lincheck runs a check.
 */
final class WatchedClasses {
    /** The package of the methods that the added code calls. */
    private static final String ADDED_CALLS = "sun/nio/ch/lincheck/";

    private final LincheckInstrumentation agent = LincheckInstrumentation.INSTANCE;
    private final LincheckClassFileTransformer transformer = LincheckClassFileTransformer.INSTANCE;
    private final Set<Class<?>> verified = new HashSet<>();

    /** The classes of the code's objects. */
    private final Set<Class<?>> used = new HashSet<>();

    private final String code;

    /** @param code the name of the code in messages */
    WatchedClasses(String code) {
        this.code = code;
    }

    /** Notes the objects of one instance of the code, and shows Lincheck those that it would not find. */
    void add(List<Object> objects) {
        for (Object object : objects) {
            used.add(object.getClass());
            if (!Unwatched.isOfJdk(object.getClass())) {
                // It does not see a constructor that is called by a method reference.
                agent.ensureClassHierarchyIsTransformed(object.getClass());
            }
            Unwatched.behind(object).ifPresent(agent::ensureObjectIsTransformed);
        }
    }

    /**
     * Checks the classes that Lincheck has met since the last call.
     *
     * @return the names of those that it cannot watch, but that belong to the JDK or only enclose the code
     * @throws BadInputException if it cannot watch another one
     */
    List<String> verify() {
        Instrumentation jvm = agent.getInstrumentation();
        Class<?>[] met = Arrays.<Class<?>>stream(jvm.getAllLoadedClasses())
                .filter(type -> agent.getInstrumentedClasses().contains(type.getName()) && verified.add(type))
                .toArray(Class<?>[]::new);
        List<Class<?>> failed =
                Arrays.stream(met).filter(type -> !isRewritten(type)).toList();
        for (Class<?> type : failed) {
            if (!Unwatched.isOfJdk(type) && !onlyEncloses(type)) {
                throw new BadInputException(
                        ("underThreads() cannot judge %s: Lincheck cannot watch %s. Split its longest method or"
                                        + " constructor. If you use another ASM than 9.10.1, try that version")
                                .formatted(code, type.getName()));
            }
        }
        try {
            // Lincheck does not tell us if the JVM rejects a class. So we pass them to the JVM again.
            jvm.retransformClasses(met);
        } catch (UnmodifiableClassException | LinkageError | UnsupportedOperationException | InternalError e) {
            throw new BadInputException(
                    "underThreads() cannot judge %s: the JVM rejects a class that Lincheck has changed (%s)"
                            .formatted(code, e),
                    e);
        }
        return failed.stream().map(Class::getSimpleName).toList();
    }

    /**
     * Lincheck also changes the test class around the code, and its superclasses. Such a class matters if the code has an
     * instance of it, or one of its lambdas.
     */
    private boolean onlyEncloses(Class<?> outer) {
        return verified.stream()
                        .map(Class::getEnclosingClass)
                        .anyMatch(type -> type != null && outer.isAssignableFrom(type))
                && used.stream()
                        .noneMatch(type -> outer.isAssignableFrom(type)
                                || type.getName().startsWith(outer.getName() + "$$Lambda"));
    }

    /** After a failure, Lincheck keeps nothing, or the very array that it was given. An interface may need no calls. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isRewritten(Class<?> type) {
        byte[] kept = transformer.getTransformedClassesCache().get(type.getName());
        if (kept == null) {
            return false;
        }
        String path = type.getName().replace('.', '/');
        return new String(kept, ISO_8859_1).contains(ADDED_CALLS)
                || transformer.transformImpl(type.getClassLoader(), path, kept) != kept;
    }
}
