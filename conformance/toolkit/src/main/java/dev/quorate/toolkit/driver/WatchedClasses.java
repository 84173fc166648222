package dev.quorate.toolkit.driver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quorate.checker.model.BadInputException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Executable;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.lincheck.jvm.agent.InstrumentationStrategy;
import org.jetbrains.lincheck.jvm.agent.LincheckClassFileTransformer;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;

/**
 * Makes sure that Lincheck watches the code. To watch a class, it adds calls to its methods. If that fails, it only logs a
 * warning, and then sees no race in that class. Use this only while Lincheck runs a check.
 */
final class WatchedClasses {
    /** The package of the methods that the added code calls. */
    private static final String ADDED_CALLS = "sun/nio/ch/lincheck/";

    /** In the name of a lambda's class, this follows the name of the class around it. */
    private static final String LAMBDA = "$$Lambda";

    private final LincheckInstrumentation agent = LincheckInstrumentation.INSTANCE;
    private final LincheckClassFileTransformer transformer = LincheckClassFileTransformer.INSTANCE;
    private final Set<Class<?>> verified = new HashSet<>();

    /** The classes of the objects in the threads' calls. Threads that Lincheck has given up on may run at once. */
    private final Set<Class<?>> used = ConcurrentHashMap.newKeySet();

    /** Those of the current check. Lincheck forgets all classes after a check. */
    private final Set<Class<?>> shown = ConcurrentHashMap.newKeySet();

    private final String code;

    /** @param code the name of the code in messages */
    WatchedClasses(String code) {
        this.code = code;
    }

    /**
     * Begins a check. By itself, Lincheck watches the classes of the objects that it finds in the code's fields, and those
     * that watched code names. It would miss a handler in a static map, for example. So we show it each object that takes
     * part in a call.
     */
    void begin() {
        if (agent.getInstrumentationStrategy() != InstrumentationStrategy.LAZY) {
            // It then keeps no list of classes that we could verify.
            throw new BadInputException("underThreads() does not work with -Dlincheck.instrumentAllClasses=true");
        }
        shown.clear();
        CallHook.set(agent.getInstrumentation(), (receiver, arguments) -> {
            show(receiver);
            for (Object argument : arguments) {
                show(argument);
            }
        });
    }

    /** Nobody can watch the inside of a lambda's class, a proxy or reflection. So this also shows what they may call. */
    private void show(Object object) {
        if (object == null) {
            return;
        }
        Class<?> type = object.getClass();
        boolean isLambda = type.isHidden() && type.getName().contains(LAMBDA);
        if (showClass(type) && isLambda) {
            referencedBy(type).forEach(this::showClass);
        }
        if (object instanceof Executable called) {
            showClass(called.getDeclaringClass());
        } else if (isLambda || Proxy.isProxyClass(type)) {
            Unwatched.parts(object).forEach(this::show);
        }
    }

    /** @return whether it is new to this check */
    private boolean showClass(Class<?> type) {
        boolean isNew = shown.add(type);
        if (isNew) {
            used.add(type);
            agent.ensureClassHierarchyIsTransformed(type);
        }
        return isNew;
    }

    /**
     * The classes whose static methods or constructors a lambda may refer to. Its own class file is not available, so these
     * are all that the class around it turns into the same interface.
     */
    private List<Class<?>> referencedBy(Class<?> lambda) {
        String name = lambda.getName();
        byte[] host = transformer.getTransformedClassesCache().get(name.substring(0, name.indexOf(LAMBDA)));
        if (host == null) {
            return List.of();
        }
        Set<String> names = new HashSet<>();
        for (PoolEntry entry : ClassFile.of().parse(host).constantPool()) {
            if (entry instanceof InvokeDynamicEntry site
                    && site.typeSymbol()
                            .returnType()
                            .descriptorString()
                            .equals(lambda.getInterfaces()[0].descriptorString())) {
                for (LoadableConstantEntry argument : site.bootstrap().arguments()) {
                    if (argument instanceof MethodHandleEntry target) {
                        names.add(target.reference().owner().asInternalName().replace('/', '.'));
                    }
                }
            }
        }
        // If one of them is not loaded yet, then it is not the target of this lambda.
        return Arrays.<Class<?>>stream(agent.getInstrumentation().getAllLoadedClasses())
                .filter(type -> names.contains(type.getName()))
                .toList();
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
                        .noneMatch(type ->
                                outer.isAssignableFrom(type) || type.getName().startsWith(outer.getName() + LAMBDA));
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
