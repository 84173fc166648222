package dev.quorate.conformance.tlc;

import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Project;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A class loader that loads a separate copy of TLC, together with the code that works on TLC's values. TLC keeps its
 * data in static fields, so each spec that is checked in parallel needs its own copy.
 *
 * <p>It is always the bundled TLC, with the changes of {@link TlcPatches}: that code depends on its internals.
 */
public final class TlcLoader extends URLClassLoader {
    private static final List<String> OWN = List.of(
            "tlc2.",
            "tla2sany.",
            "pcal.",
            "util.",
            "model.",
            "dev.quorate.conformance.engine.search.",
            "dev.quorate.conformance.validation.",
            "dev.quorate.conformance.tlc.GraphState",
            "dev.quorate.conformance.tlc.ParserMessages",
            "dev.quorate.conformance.tlc.Spec",
            "dev.quorate.conformance.tlc.TlcMaker",
            "dev.quorate.conformance.tlc.TlcNames",
            "dev.quorate.conformance.tlc.TlcValues",
            "dev.quorate.conformance.tlc.Trace",
            "dev.quorate.conformance.walk.WalkCheck",
            "dev.quorate.prover.tlc.");

    /** Exceptions from {@link #OWN}: the types that a copy exchanges with the rest of the program. */
    private static final List<String> SHARED = List.of(
            "dev.quorate.conformance.validation.SnapshotReplay",
            "dev.quorate.conformance.validation.Validation");

    /** Copies that have no work. They are used again, because the JVM has compiled them. */
    private static final Deque<TlcLoader> IDLE = new ConcurrentLinkedDeque<>();

    /** The files on the class path. For each spec, TLC asks again for dozens that none of the many jars has. */
    private static final Map<String, Optional<URL>> INHERITED = new ConcurrentHashMap<>();

    private volatile boolean hasOverrides;

    /** A new copy. */
    public TlcLoader() {
        super(new URL[0], TlcLoader.class.getClassLoader());
    }

    /** A copy that nobody else uses until it is released. */
    public static TlcLoader borrow() {
        return Optional.ofNullable(IDLE.poll()).orElseGet(TlcLoader::new);
    }

    /** Lets another spec use this copy, unless it has a spec's classes, or an interruption may have left it in any state. */
    public void release() {
        if (!hasOverrides && !Thread.currentThread().isInterrupted()) {
            IDLE.push(this);
        }
    }

    /** Lets this copy load the Java overrides in a folder or jar. They must see its classes, and not the JVM's TLC. */
    public void addOverrides(Path entry) {
        hasOverrides = true;
        addURL(url(entry));
    }

    /** Creates an object in this copy. Its class is given by name, because this loader must load it. */
    public Object create(String name) {
        try {
            Constructor<?> constructor = loadClass(name).getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load TLC", e);
        }
    }

    /**
     * Does some work in a copy of TLC that nobody else uses meanwhile.
     *
     * @param work has a constructor without parameters; the copy loads this class again
     * @param options only the time limit and the properties count
     * @param undecided makes a result from the reason why the work has none
     */
    public static <J, R> R run(
            Class<? extends Function<J, R>> work, J job, TlcOptions options, Function<String, R> undecided) {
        Project.requireInThisJvm(options.properties());
        Supplier<R> late = () -> undecided.apply(TimeLimit.message(options.timeout()));
        return TimeLimit.within(
                options.timeout(),
                () -> {
                    try {
                        return inCopy(work, job);
                    } catch (TimeLimit.Over e) {
                        return late.get();
                    } catch (OutOfMemoryError e) {
                        return undecided.apply("memory ran out (--memory gives it more)");
                    } catch (StackOverflowError e) {
                        return undecided.apply("TLC's evaluation of the spec goes too deep");
                    }
                },
                late);
    }

    private static <J, R> R inCopy(Class<? extends Function<J, R>> work, J job) {
        TlcLoader copy = borrow();
        try {
            @SuppressWarnings("unchecked") // It is the same class but for its loader.
            Function<J, R> function = (Function<J, R>) copy.create(work.getName());
            R result = function.apply(job);
            // TLC may have turned an interruption into an error of the spec. The copy may then be in any state.
            TimeLimit.check();
            copy.release();
            return result;
        } catch (RuntimeException e) {
            TimeLimit.check();
            copy.release();
            throw e;
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        // TLC tries the name of each module as a class, in no package and in its own.
        boolean isModule = !name.contains(".") || name.startsWith("tlc2.module.");
        if (isModule && getResource(name.replace('.', '/') + ".class") == null) {
            throw new ClassNotFoundException(name);
        } else if (OWN.stream().noneMatch(name::startsWith) || SHARED.stream().anyMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? define(name) : known;
        }
    }

    /** A spec's own classes go before the bundled TLC. */
    @Override
    public URL getResource(String name) {
        URL own = findResource(name);
        return own != null
                ? own
                : INHERITED
                        .computeIfAbsent(
                                name, any -> Optional.ofNullable(getParent().getResource(name)))
                        .orElse(null);
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        String type = name.replace('.', '/');
        Optional<byte[]> patched = TlcPatches.code(type);
        byte[] code = patched.isPresent() ? patched.get() : read(type);
        // The JVM puts only classes with a known source into its archive, which makes the start faster.
        return defineClass(name, code, 0, code.length, TlcLoader.class.getProtectionDomain());
    }

    private byte[] read(String type) throws ClassNotFoundException {
        // The parent may have changed a class in memory, which its URL would not show.
        ClassLoader source = findResource(type + ".class") == null ? getParent() : this;
        try (InputStream file = source.getResourceAsStream(type + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(type);
            }
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + type, e);
        }
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new BadInputException(jar + ": not the name of a file", e);
        }
    }
}
