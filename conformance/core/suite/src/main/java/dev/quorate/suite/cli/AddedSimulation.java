package dev.quorate.suite.cli;

import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Simulator.Options;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * An option that lets {@code quorate simulate} run something else than the cores of the protocols. A {@link Part}
 * implements this as a mixin of picocli.
 */
public interface AddedSimulation {

    /** Whether the user has asked for it. */
    boolean isGiven();

    /** Refuses options that would have no effect. */
    void check(CommandSpec command);

    int defaultNodes();

    /** Its fault profile with this name, or its default. */
    Profile profile(Optional<String> name);

    /** Prints the result, and returns the exit status. */
    int run(String spec, Options options, Optional<Path> log, Optional<Path> history, JsonReport report);
}
