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
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.suite.cli.Console;
import dev.quorate.suite.cli.Inputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Stands in for TLC. It translates TLC's command line into a check of one model, and the outcome into TLC's output. */
@Command(
        name = "tlc",
        mixinStandardHelpOptions = true,
        preprocessor = TlcCommand.AllWords.class,
        customSynopsis = "quorate tlc [JAVA-OPTIONS] [TLC-OPTIONS] MODULE",
        description = "Run check with the command line, the output and the exit statuses of TLC.",
        footer = {
            "",
            "In a script, write `quorate tlc` in place of `java` or of `tlc`.",
            "Of Java: -Xmx, -D, and -cp or -jar for more modules.",
            "Of TLC: -config FILE, -workers N, -deadlock, -simulate [num=N], -depth N,",
            "-seed N, -coverage N, -dump [dot[,actionlabels]] FILE, -dumpTrace json FILE,",
            "-checkpoint MINUTES, -metadir DIR, -recover DIR, -userFile FILE, -nowarning,",
            "-tool. Options for TLC's internals, such as -fp, get a note. Those that would",
            "change the result, such as -continue, are refused.",
            "Exit status: 0 no error; 1 bad usage; 10 assumption or postcondition;",
            "11 deadlock; 12 safety; 13 liveness; 14 Assert; 75 error in an evaluation;",
            "150 in a module; 151 in the configuration; 255 undecided."
        })
public final class TlcCommand implements Callable<Integer> {
    private static final int BAD_USAGE = 1;
    private static final int BAD_MODULE = 150;

    private final List<String> words = new ArrayList<>();

    /** TLC's options do not follow picocli's rules. */
    static final class AllWords implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec none, Map<String, Object> info) {
            words.replaceAll(word -> word.equals("-help") ? "--help" : word);
            while (words.stream().noneMatch(List.of("-h", "--help", "--version")::contains) && !words.isEmpty()) {
                ((TlcCommand) command.userObject()).words.add(words.pop());
            }
            return false;
        }
    }

    @Override
    public Integer call() throws IOException {
        TlcArguments given;
        TlcOptions options;
        try {
            given = new TlcArguments(words);
            options = given.options();
        } catch (BadInputException e) {
            Console.error("Error: " + e.getMessage());
            return BAD_USAGE;
        }
        try (TlcReport report = new TlcReport(given, options)) {
            Extras extras = new Extras(Optional.of(given.checkpoints()), given.graph, true, report::progress);
            Checks checks = new Checks(given.library, options, Inputs.ownOutput())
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
            TextFile.readLeniently(module);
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
