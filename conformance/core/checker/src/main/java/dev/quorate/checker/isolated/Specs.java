package dev.quorate.checker.isolated;

import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.ConfigurationSyntax;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tla2sany.parser.SyntaxTrees;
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
        // Keep TLC from printing.
        ToolIO.setMode(ToolIO.TOOL);
        ToolIO.reset();
        SyntaxTrees.forgetOpenComments();
        TlcNames.reset();
        ModuleFiles files = new ModuleFiles(root, library);
        try {
            Path copies = Files.createTempDirectory("quorate-modules-");
            try {
                ModuleTexts modules = new ModuleTexts(root, library);
                modules.write(copies);
                Path model = Files.writeString(
                        copies.resolve(String.valueOf(file.getFileName()).replaceFirst("(\\.cfg)?$", ".cfg")),
                        modules.completed(ModelFile.without(text, "ALIAS", "POSTCONDITIONS?")));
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
