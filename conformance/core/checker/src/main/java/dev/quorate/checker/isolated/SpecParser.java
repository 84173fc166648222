package dev.quorate.checker.isolated;

import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.source.ParserMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import util.ToolIO;

/** Lets SANY parse a spec, in a copy of TLC. */
final class SpecParser implements Modules.Parser {
    /** Later errors are often consequences of the first ones. */
    private static final int MOST_ERRORS = 5;

    @Override
    public Modules parse(ModuleFiles files, ModuleTexts texts) {
        try {
            Path copies = Files.createTempDirectory("quorate-modules-");
            try {
                texts.write(copies);
                return parse(new SpecObj(files.rootName(), new SpecResolver(copies, files)), texts);
            } finally {
                Folders.delete(copies);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary folder for the modules of " + files.rootName(), e);
        }
    }

    private static Modules parse(SpecObj spec, ModuleTexts texts) {
        // SANY's messages are kept, and not printed.
        ToolIO.setMode(ToolIO.TOOL);
        ToolIO.reset();
        TlcNames.reset();
        int builtinNames = TlcNames.count();
        String failure;
        try {
            SANY.frontEndMain(spec, spec.getName(), ToolIO.out);
            if (spec.getErrorLevel() == 0
                    && spec.parseErrors.isSuccess()
                    && spec.semanticErrors.isSuccess()
                    && spec.getExternalModuleTable().getRootModule() != null) {
                return new SpecTrees(spec.getExternalModuleTable()).modules(TlcNames.all(), builtinNames, messages());
            }
            failure = (spec.parseErrors + "\n" + spec.semanticErrors).strip();
        } catch (FrontEndException | RuntimeException e) {
            failure = "the parser has failed with " + e;
        } catch (StackOverflowError e) {
            failure = "the spec is nested too deeply for the parser";
        }
        List<String> errors = messages();
        String all = errors.isEmpty() ? texts.missing().orElse(failure) : String.join("\n", errors);
        throw new BadInputException(texts.algorithmError().orElseGet(() -> texts.explained(all)));
    }

    private static List<String> messages() {
        List<String> lines = Arrays.stream(ToolIO.getAllMessages())
                .flatMap(String::lines)
                .filter(line -> !line.isBlank())
                .toList();
        return ParserMessages.of(lines).stream().distinct().limit(MOST_ERRORS).toList();
    }
}
