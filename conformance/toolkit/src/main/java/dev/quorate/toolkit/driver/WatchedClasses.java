package dev.quorate.toolkit.driver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quorate.checker.model.BadInputException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Executable;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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

    /** Those of the current check. */
    private final Set<Class<?>> shown = ConcurrentHashMap.newKeySet();

    private final String code;

    /** @param code the name of the code in messages */
    WatchedClasses(String code) {
        this.code = code;
    }

    /** Lincheck forgets all classes after a check. */
    void beginCheck() {
        shown.clear();
    }

    /**
     * By itself, Lincheck watches the classes of the objects that it finds in the code's fields, and those that watched code
     * names. It would miss a handler in a static map, for example. So we show it each object that takes part in a call.
     */
    void beforeCall(Object receiver, Object[] arguments) {
        Set<Object> opened = Collections.newSetFromMap(new IdentityHashMap<>(0));
        show(receiver, opened);
        for (Object argument : arguments) {
            show(argument, opened);
        }
    }

    /** Nobody can watch the inside of a lambda's class, a proxy or reflection. So this also shows what they may call. */
    private void show(Object object, Set<Object> opened) {
        if (object == null) {
            return;
        }
        Class<?> type = object.getClass();
        show(type);
        if (object instanceof Executable called) {
            show(called.getDeclaringClass());
        } else if ((isLambda(type) || Proxy.isProxyClass(type)) && opened.add(object)) {
            Unwatched.parts(object).forEach(part -> show(part, opened));
        }
    }

    private void show(Class<?> type) {
        if (!shown.add(type)) {
            return;
        }
        used.add(type);
        if (!isLambda(type)) {
            agent.ensureClassHierarchyIsTransformed(type);
            return;
        }
        // Lincheck would look for the class around it only in its own class loader.
        String host = type.getName().substring(0, type.getName().indexOf(LAMBDA));
        showLoaded(Set.of(host));
        Arrays.stream(type.getInterfaces()).forEach(this::show);
        byte[] hostFile = transformer.getTransformedClassesCache().get(host);
        if (hostFile != null) {
            // A class that is not loaded yet cannot be the target of this lambda.
            showLoaded(referenced(hostFile, type.getInterfaces()[0]));
        }
    }

    private void showLoaded(Set<String> names) {
        loaded().filter(type -> names.contains(type.getName())).forEach(this::show);
    }

    private Stream<Class<?>> loaded() {
        return Arrays.stream(agent.getInstrumentation().getAllLoadedClasses());
    }

    private static boolean isLambda(Class<?> type) {
        return type.isHidden() && type.getName().contains(LAMBDA);
    }

    /**
     * The names of the classes whose methods or constructors a class turns into instances of an interface. A lambda does not
     * tell which of them it calls.
     */
    private static Set<String> referenced(byte[] classFile, Class<?> implemented) {
        Set<String> names = new HashSet<>();
        for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
            if (entry instanceof InvokeDynamicEntry site
                    && site.typeSymbol().returnType().descriptorString().equals(implemented.descriptorString())) {
                for (LoadableConstantEntry argument : site.bootstrap().arguments()) {
                    if (argument instanceof MethodHandleEntry target) {
                        names.add(target.reference().owner().asInternalName().replace('/', '.'));
                    }
                }
            }
        }
        return names;
    }

    /**
     * Checks the classes that Lincheck has met since the last call.
     *
     * @return the names of those that it cannot watch, but that belong to the JDK or only enclose the code
     * @throws BadInputException if it cannot watch another one
     */
    List<String> verify() {
        Class<?>[] met = loaded().filter(
                        type -> agent.getInstrumentedClasses().contains(type.getName()) && verified.add(type))
                .toArray(Class<?>[]::new);
        List<Class<?>> failed =
                Arrays.stream(met).filter(type -> !isRewritten(type)).toList();
        for (Class<?> type : failed) {
            if (!Unwatched.isOfJdk(type) && !onlyEncloses(type)) {
                throw new BadInputException(
                        ("underThreads() cannot judge %s: Lincheck cannot watch %s. Split its longest method or"
                                        + " constructor. If your ASM is 9.11 or later, try 9.10.1")
                                .formatted(code, type.getName()));
            }
        }
        try {
            // Lincheck does not tell us if the JVM rejects a class. So we pass them to the JVM again.
            agent.getInstrumentation().retransformClasses(met);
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
