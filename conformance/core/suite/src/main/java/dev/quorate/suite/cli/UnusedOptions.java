package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Refuses options that would have no effect. Otherwise a user would believe that they had one. */
public final class UnusedOptions {
    private UnusedOptions() {}

    /**
     * Refuses options that the user has given.
     *
     * @param when ends the sentence "--size has no effect"
     */
    public static void refuse(CommandSpec command, String when, String... options) {
        for (String option : options) {
            if (command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new BadInputException(option + " has no effect " + when);
            }
        }
    }

    /** Refuses all options that the user has given, except for these. */
    static void allowOnly(CommandSpec command, String when, String... options) {
        for (OptionSpec given : command.commandLine().getParseResult().matchedOptions()) {
            if (!List.of(options).contains(given.longestName())) {
                refuse(command, when, given.longestName());
            }
        }
    }
}
