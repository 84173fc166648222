package dev.quorate.suite.cli;

import dev.quorate.conformance.model.BadInputException;
import picocli.CommandLine.Model.CommandSpec;

/** Refuses options that would have no effect. Otherwise a user would believe that they had one. */
final class UnusedOptions {
    private UnusedOptions() {}

    /**
     * Refuses options that the user has given.
     *
     * @param when ends the sentence "--size has no effect"
     */
    static void refuse(CommandSpec command, String when, String... options) {
        for (String option : options) {
            if (command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new BadInputException(option + " has no effect " + when);
            }
        }
    }

    /** Removes options of a mixin that a command never uses. */
    static CommandSpec remove(CommandSpec command, String... options) {
        for (String option : options) {
            command.remove(command.findOption(option));
        }
        return command;
    }
}
