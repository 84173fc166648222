package dev.quorate.checker.isolated;

import dev.quorate.checker.model.Library;
import dev.quorate.checker.tlc.ModuleFiles;
import dev.quorate.checker.tlc.TlcLoader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import util.FilenameToStream;

/**
 * Finds the files of a spec for every version of TLC, in this JVM and in TLC's own.
 *
 * <p>The order is TLC's: the folder of the root module, the library, TLC's standard modules. But a library cannot hide a
 * standard module that TLC implements in Java, just as on TLC's class path. TLAPS has a {@code Bags.tla} of its own,
 * which brings in names that specs often define themselves.
 */
public final class SpecResolver implements FilenameToStream {
    /** TLC's standard modules, those on the class path, and our own, extracted from their jars. */
    private static final Map<String, File> STANDARD = new ConcurrentHashMap<>();

    private static final String OVERRIDES = "tlc2.overrides.TLCOverrides.class";

    private final Path copies;
    private final Path home;
    private final List<Path> library;

    /**
     * A resolver for one spec.
     *
     * @param copies the folder of the modules that {@code ModuleTexts} has prepared
     * @param home the folder of the root module
     */
    public SpecResolver(Path copies, Path home, List<Path> library) {
        this.copies = copies;
        this.home = home;
        this.library = library;
    }

    @Override
    public File resolve(String name, boolean isModule) {
        String file = isModule && !name.endsWith(".tla") ? name + ".tla" : name;
        if (file.equals(OVERRIDES)) {
            // Given any file, TLC asks the JVM's own class loader for this class, and not that of this copy.
            return null;
        } else if (new File(file).isAbsolute()) {
            return new File(file);
        } else if (Files.exists(copies.resolve(file))) {
            return new TLAFile(copies.resolve(file).toString(), this);
        }
        Optional<Path> entry = ModuleFiles.entryWith(file, home, library);
        if (entry.isEmpty()) {
            File standard = STANDARD.computeIfAbsent(file, this::extract);
            return standard == null ? home.resolve(file).toFile() : standard;
        } else if (file.endsWith(".class") && getClass().getClassLoader() instanceof TlcLoader copy) {
            // The same holds for the class that overrides a module.
            copy.addOverrides(entry.get());
            return null;
        }
        return new TLAFile(Library.folderOf(entry.get()).resolve(file).toString(), this);
    }

    @Override
    public String getFullPath() {
        return Library.join(Stream.concat(Stream.of(home), library.stream()));
    }

    @Override
    public boolean isStandardModule(String name) {
        return STANDARD.containsValue(resolve(name, true));
    }

    /** Null if no jar has the file. */
    private File extract(String name) {
        Optional<URL> source = ModuleFiles.inJars(name);
        if (source.isEmpty()) {
            return null;
        }
        try (InputStream module = source.get().openStream()) {
            Path folder = Files.createTempDirectory("quorate-modules-");
            Path file = folder.resolve(name);
            folder.toFile().deleteOnExit();
            file.toFile().deleteOnExit();
            Files.copy(module, file);
            return new TLAFile(file.toString(), this);
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary file for TLC's module " + name, e);
        }
    }
}
