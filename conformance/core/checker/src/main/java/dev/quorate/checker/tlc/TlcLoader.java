package dev.quorate.checker.tlc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.regex.Pattern;

/**
 * A class loader that loads a separate copy of TLC, together with the code that works on TLC's values. TLC keeps its
 * data in static fields, so each spec that is checked in parallel needs its own copy. Such code is in the
 * package {@code isolated} of its module. All other classes are shared.
 *
 * <p>It is always the bundled TLC, with the {@link ParserPatches}: that code depends on its internals.
 */
public final class TlcLoader extends ClassLoader {
    /** The classes of which each copy has its own. */
    private static final Pattern OWN =
            Pattern.compile("(tlc2|tla2sany|pcal|util|model|dev\\.quorate\\.\\w+\\.isolated)\\..*");

    /** Copies that have no work. They are used again, because the JVM has compiled them. Each holds its last spec's constants. */
    private static final Deque<SoftReference<TlcLoader>> IDLE = new ConcurrentLinkedDeque<>();

    /** The files on the class path. For each spec, TLC asks again for dozens that none of the many jars has. */
    private static final Map<String, Optional<URL>> INHERITED = new ConcurrentHashMap<>();

    /** A new copy. */
    public TlcLoader() {
        super(TlcLoader.class.getClassLoader());
    }

    /** A copy that nobody else uses until it is released. */
    public static TlcLoader borrow() {
        return Optional.ofNullable(IDLE.poll()).map(SoftReference::get).orElseGet(TlcLoader::new);
    }

    /** Lets another spec use this copy, unless an interruption may have left it in any state. */
    public void release() {
        if (!Thread.currentThread().isInterrupted()) {
            IDLE.push(new SoftReference<>(this));
        }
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
                .orElse(null);
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        String type = name.replace('.', '/');
        byte[] code = ParserPatches.applied(type, read(type));
        // The JVM puts only classes with a known source into its archive, which makes the start faster.
        return defineClass(name, code, 0, code.length, TlcLoader.class.getProtectionDomain());
    }

    private byte[] read(String type) throws ClassNotFoundException {
        // The parent may have changed a class in memory, which its URL would not show.
        try (InputStream file = getParent().getResourceAsStream(type + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(type);
            }
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + type, e);
        }
    }
}
