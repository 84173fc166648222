package dev.quorate.checker.isolated;

import dev.quorate.checker.model.ModuleFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import util.FilenameToStream;

/** Gives the {@link ModuleFiles} of a spec to any version of TLC, in this JVM and in TLC's own. */
public final class SpecResolver implements FilenameToStream {
    /** The bundled modules, extracted from their jars. */
    private static final Map<String, File> STANDARD = new ConcurrentHashMap<>();

    private final Path copies;
    private final ModuleFiles files;

    /**
     * A resolver for one spec.
     *
     * @param copies the folder of the modules that {@code ModuleTexts} has prepared
     */
    public SpecResolver(Path copies, ModuleFiles files) {
        this.copies = copies;
        this.files = files;
    }

    /** The files of the spec. */
    public ModuleFiles files() {
        return files;
    }

    @Override
    public File resolve(String name, boolean isModule) {
        String file = isModule && !name.endsWith(".tla") ? name + ".tla" : name;
        if (file.endsWith(".class")) {
            // TLC then asks its own class loader, which has the overrides.
            return null;
        } else if (new File(file).isAbsolute() || !file.endsWith(".tla")) {
            return files.home().resolve(file).toFile();
        }
        String module = file.substring(0, file.length() - ".tla".length());
        return Optional.of(copies.resolve(file))
                .filter(Files::exists)
                .or(() -> files.find(module))
                .<File>map(path -> new TLAFile(path.toString(), this))
                .or(() -> Optional.ofNullable(STANDARD.computeIfAbsent(module, this::extract)))
                .orElse(files.home().resolve(file).toFile());
    }

    @Override
    public String getFullPath() {
        return files.entries().toString();
    }

    @Override
    public boolean isStandardModule(String name) {
        return STANDARD.containsValue(resolve(name, true));
    }

    /** Null if no jar has the file. */
    private File extract(String name) {
        Optional<URL> source = ModuleFiles.bundled(name);
        if (source.isEmpty()) {
            return null;
        }
        try (InputStream module = source.get().openStream()) {
            Path folder = Files.createTempDirectory("quorate-modules-");
            Path file = folder.resolve(name + ".tla");
            folder.toFile().deleteOnExit();
            file.toFile().deleteOnExit();
            Files.copy(module, file);
            return new TLAFile(file.toString(), this);
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary file for TLC's module " + name, e);
        }
    }
}
