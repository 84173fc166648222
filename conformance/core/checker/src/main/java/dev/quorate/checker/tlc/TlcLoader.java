package dev.quorate.checker.tlc;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Project;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.lang.reflect.Constructor;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A class loader that loads a separate copy of TLC, together with the code that works on TLC's values. TLC keeps its
 * data in static fields, so each spec that is checked in parallel needs its own copy. Such code is in the
 * package {@code isolated} of its module. All other classes are shared.
 *
 * <p>It is always the bundled TLC, with the changes of {@link TlcPatches}: that code depends on its internals.
 */
public final class TlcLoader extends URLClassLoader {
    /** The classes of which each copy has its own. */
    private static final Pattern OWN =
            Pattern.compile("(tlc2|tla2sany|pcal|util|model|dev\\.quorate\\.\\w+\\.isolated)\\..*");

    /** Copies that have no work. They are used again, because the JVM has compiled them. Each holds its last spec's constants. */
    private static final Deque<SoftReference<TlcLoader>> IDLE = new ConcurrentLinkedDeque<>();

    /** The files on the class path. For each spec, TLC asks again for dozens that none of the many jars has. */
    private static final Map<String, Optional<URL>> INHERITED = new ConcurrentHashMap<>();

    private volatile boolean hasOverrides;

    /** A new copy. */
    public TlcLoader() {
        super(new URL[0], TlcLoader.class.getClassLoader());
    }

    /** A copy that nobody else uses until it is released. */
    public static TlcLoader borrow() {
        return Optional.ofNullable(IDLE.poll()).map(SoftReference::get).orElseGet(TlcLoader::new);
    }

    /** Lets another spec use this copy, unless it has a spec's classes, or an interruption may have left it in any state. */
    public void release() {
        if (!hasOverrides && !Thread.currentThread().isInterrupted()) {
            IDLE.push(new SoftReference<>(this));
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
     * @param work the name of an isolated {@code Function<J, R>} that has a constructor without parameters
     * @param options only the time limit and the properties count
     * @param undecided makes a result from the reason why the work has none
     */
    public static <J, R> R run(String work, J job, TlcOptions options, Function<String, R> undecided) {
        Project.requireInThisJvm(options.properties());
        Supplier<R> late = () -> undecided.apply(TimeLimit.message(options.timeout()));
        return TimeLimit.within(
                options.timeout(),
                () -> {
                    try {
                        return TlcLoader.<J, R>inCopy(
                                work, function -> HeapReserve.givingWay(() -> function.apply(job)));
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

    private static <J, R> R inCopy(String work, Function<Function<J, R>, R> use) {
        TlcLoader copy = borrow();
        try {
            @SuppressWarnings("unchecked") // The caller promises it.
            Function<J, R> function = (Function<J, R>) copy.create(work);
            R result = use.apply(function);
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
        } else if (!OWN.matcher(name).matches()) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? define(name) : known;
        }
    }

    @Override
    public URL getResource(String name) {
        return INHERITED
                .computeIfAbsent(name, any -> Optional.ofNullable(getParent().getResource(name)))
                .orElseGet(() -> findResource(name));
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
        ClassLoader source = hasOverrides && getParent().getResource(type + ".class") == null ? this : getParent();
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
