package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Progress;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Says that an option has no effect. That is no error, unless it asks for a check or for a file. */
public final class UnusedOptions {
    private static final Set<String> REQUESTS = Set.of(
            "--consistency --engine --history --html --initial --json --log --reads --record --replicas --report --save --tla2tools --tlc --trace --walk --write-traces"
                    .split(" "));

    private UnusedOptions() {}

    /**
     * Notes those of some options that the user has given.
     *
     * @param when ends the sentence "--size has no effect"
     */
    public static void note(CommandSpec command, String when, String... options) {
        for (String option : options) {
            if (!command.commandLine().getParseResult().hasMatchedOption(option)) {
                continue;
            } else if (REQUESTS.contains(option)) {
                throw new BadInputException(option + " cannot be used " + when);
            }
            Console.error(Progress.NOTE + option + " has no effect " + when);
        }
    }

    /** The same for all options that the user has given, except for these. */
    static void allowOnly(CommandSpec command, String when, String... options) {
        for (OptionSpec given : command.commandLine().getParseResult().matchedOptions()) {
            if (!List.of(options).contains(given.longestName())) {
                note(command, when, given.longestName());
            }
        }
    }
}
