package dev.quorate.rig.cli;

import dev.quorate.conformance.model.BadInputException;
import dev.quorate.server.cli.ByteSize;
import dev.quorate.suite.cli.Quorate;
import java.util.List;

/** The command line with the commands that test Quorate itself. A release does not have them. */
public final class Rig {
    private Rig() {}

    /** Runs a command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        System.exit(run(arguments));
    }

    /** Runs a command and returns its exit status. */
    public static int run(String... arguments) {
        return Quorate.commandLine(List.of(arguments), new TortureCommand(), new BenchCommand(), new MutantsCommand())
                .execute(arguments);
    }

    /** Parses the value of an option, such as 500MB. */
    static long bytes(String option, String size) {
        try {
            return ByteSize.parse(option, size);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }
}
