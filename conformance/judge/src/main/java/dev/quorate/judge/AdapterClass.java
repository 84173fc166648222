package dev.quorate.judge;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Host;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds an adapter by the name of its class. */
public final class AdapterClass {
    /** Shows an adapter the JDK and its own interfaces. Its library may need other versions of everything else. */
    private static final ClassLoader INTERFACES = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith(Adapter.class.getPackageName() + ".")
                    ? Adapter.class.getClassLoader().loadClass(name)
                    : super.findClass(name);
        }
    };

    private AdapterClass() {}

    /**
     * Loads a class that implements {@link Adapter}, and has a constructor whose only parameter is a {@link Host}.
     *
     * @param classPath as for {@code java -cp}; empty for the class path of Quorate
     * @throws BadInputException if there is no such class
     */
    public static Adapter.Factory load(String name, Optional<String> classPath) {
        ClassLoader loader = classPath.map(AdapterClass::loader).orElse(Adapter.class.getClassLoader());
        Constructor<? extends Adapter> constructor;
        try {
            constructor = loader.loadClass(name).asSubclass(Adapter.class).getDeclaredConstructor(Host.class);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new BadInputException("cannot load the class %s; check the class path (%s)".formatted(name, e), e);
        } catch (ClassCastException | NoSuchMethodException e) {
            throw new BadInputException(name + " must implement Adapter, and have a constructor that takes a Host", e);
        }
        constructor.setAccessible(true);
        return host -> {
            Thread.currentThread().setContextClassLoader(loader);
            try {
                return constructor.newInstance(host);
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (Exception) e.getCause();
            }
        };
    }

    private static ClassLoader loader(String classPath) {
        List<URL> places = new ArrayList<>();
        for (String part : classPath.split(File.pathSeparator, -1)) {
            Path path = Path.of(part.replaceFirst("\\*$", ""));
            try (Stream<Path> files = part.endsWith("*") ? jarsIn(path) : Stream.of(path.toRealPath())) {
                for (Path file : files.toList()) {
                    places.add(file.toUri().toURL());
                }
            } catch (IOException e) {
                throw new BadInputException("cannot read " + part + ", which is on the class path", e);
            }
        }
        return new URLClassLoader(places.toArray(URL[]::new), INTERFACES);
    }

    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    private static Stream<Path> jarsIn(Path folder) throws IOException {
        return Files.list(folder)
                .filter(file -> file.toString().endsWith(".jar"))
                .sorted();
    }
}
