package dev.quorate.checker.isolated;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModuleFiles;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Loads the Java code that a spec comes with. It looks in the spec's folders and jars first: if one is also on the JVM's
 * class path, its classes must still see this copy of TLC.
 */
@NullMarked
final class OverridingClasses extends URLClassLoader {
    private static final Optional<Path> TLC = ModuleFiles.onClassPath("tlc2/TLC.class");

    OverridingClasses(ModuleFiles files) {
        super(
                Stream.concat(files.overrides().stream(), files.classPath().stream())
                        .distinct()
                        .map(OverridingClasses::url)
                        .toArray(URL[]::new),
                OverridingClasses.class.getClassLoader());
    }

    /** A class of the spec, initialised; empty if it has none of this name. */
    Optional<Class<?>> own(String name) throws ClassNotFoundException {
        return isOwn(name) ? Optional.of(Class.forName(name, true, this)) : Optional.empty();
    }

    private boolean isOwn(String name) {
        String file = name.replace('.', '/') + ".class";
        return findResource(file) != null
                && !name.startsWith("dev.quorate.")
                && !ModuleFiles.onClassPath(file).equals(TLC);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isOwn(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? findClass(name) : known;
        }
    }

    private static URL url(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new BadInputException(entry + ": not the name of a file", e);
        }
    }
}
