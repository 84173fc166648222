package dev.quorate.suite.tlc;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.compiler.search.Extras;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.engine.OpenSpec;
import dev.quorate.checker.folder.FolderChecks;
import dev.quorate.checker.folder.Variation;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Escaped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates TLC's command line into a check of one model, and the outcome into TLC's output. */
public final class TlcCheck {
    private static final int BAD_USAGE = 1;
    private static final int BAD_MODULE = 150;

    private TlcCheck() {}

    /**
     * Returns the exit status.
     *
     * @param output the folder for the traces of failed checks
     */
    public static int run(List<String> words, String version, Path output) {
        TlcArguments given;
        TlcOptions options;
        TlcReport report;
        try {
            given = new TlcArguments(words);
            options = given.options();
            report = new TlcReport(given, options, version);
        } catch (BadInputException | IOException e) {
            System.out.println("Error: " + Escaped.visible(e.getMessage()));
            return BAD_USAGE;
        }
        try (report) {
            Extras extras = new Extras(Optional.of(given.checkpoints()), given.graph, true, report::progress);
            Checks checks = new Checks(given.library, options, output)
                    .by((checker, kind) -> new ModelChecker(
                                    checker.model(),
                                    checker.library(),
                                    checker.tlc(),
                                    checker.options().with(extras),
                                    report::printed)
                            .search(kind));
            if (!parses(given.module, checks, report)) {
                return BAD_MODULE;
            }
            Variation variation = new Variation(Optional.of(given.module), given.ignoresDeadlock, Map.of(), true);
            FolderChecks model = new FolderChecks(
                    List.of(given.configuration),
                    false,
                    variation,
                    checks,
                    own -> new ResultCache(checks.output(), false, own));
            return report.end(model.check(model.models().getFirst(), report::note));
        }
    }

    /** The search finds the modules already parsed. */
    private static boolean parses(Path module, Checks checks, TlcReport report) {
        try {
            List<Path> library = checks.in(
                            Project.around(module.toAbsolutePath().getParent()))
                    .library();
            if (!Files.isRegularFile(module)) {
                throw new BadInputException(module + ": there is no such file");
            }
            ModuleFiles files = new ModuleFiles(module, library);
            OpenSpec.withRoom(Optional.empty(), () -> Modules.read(files, new ModuleTexts(module, library)));
            report.parsed(files.all());
            return true;
        } catch (BadInputException e) {
            report.notParsed(e.getMessage());
            return false;
        }
    }
}
