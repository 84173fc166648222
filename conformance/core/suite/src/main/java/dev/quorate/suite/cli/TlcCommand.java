package dev.quorate.suite.cli;

import dev.quorate.suite.tlc.TlcCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Stands in for TLC. */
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
final class TlcCommand implements Callable<Integer> {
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
    public Integer call() {
        return TlcCheck.run(words, Quorate.version(), Inputs.ownOutput());
    }
}
