package dev.quorate.checker.isolated;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.ConfigurationSyntax;
import dev.quorate.checker.tlc.TlcLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.Tool;
import util.ToolIO;

/** Reads specs with TLC's own parser, one after the other in one JVM. */
public final class Specs {
    private Specs() {}

    /**
     * Reads a model and all modules that it uses.
     *
     * @param library the folders and jars in which modules are looked up
     * @throws RuntimeException if TLC rejects them
     */
    public static Tool read(Model model, List<Path> library) {
        return read(model.module(), model.file(), model.text(), library);
    }

    /**
     * Reads a spec and all modules that it uses.
     *
     * @param root the file of the root module
     * @param file the configuration file
     * @param library the folders and jars in which modules are looked up
     * @throws RuntimeException if TLC rejects them
     */
    public static Tool read(Path root, Path file, List<Path> library) {
        return read(root, file, TextFile.read(file), library);
    }

    private static Tool read(Path root, Path file, String text, List<Path> library) {
        ConfigurationSyntax.check(file, text);
        // Keep TLC from printing. The engine reports the results itself.
        ToolIO.setMode(ToolIO.TOOL);
        ToolIO.reset();
        TlcNames.reset();
        ModuleFiles files = new ModuleFiles(root, library);
        if (!files.indexes().isEmpty()) {
            // This copy of TLC may have loaded our class of that name. Without theirs, placeholders would be evaluated.
            throw new BadInputException(
                    files.indexes().get(0) + ": its class TLCOverrides works only with `quorate check`");
        } else if (Specs.class.getClassLoader() instanceof TlcLoader copy) {
            files.classPath().forEach(copy::addOverrides);
        }
        try {
            Path copies = Files.createTempDirectory("quorate-modules-");
            try {
                ModuleTexts modules = new ModuleTexts(root, library);
                modules.write(copies);
                Path model = Files.writeString(
                        copies.resolve(String.valueOf(file.getFileName()).replaceFirst("(\\.cfg)?$", ".cfg")),
                        modules.completed(text));
                String configuration = model.toAbsolutePath().toString().replaceFirst("\\.cfg$", "");
                return new FastTool(files.rootName(), configuration, new SpecResolver(copies, files));
            } finally {
                Folders.delete(copies);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary folder for the modules of " + root, e);
        }
    }
}
