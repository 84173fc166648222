package dev.quorate.suite.cli;

import dev.quorate.conformance.simulation.Simulator.Options;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Simulates whole servers, for {@code quorate simulate --replicas}. Another module implements this, and
 * {@link java.util.ServiceLoader} finds it.
 */
public interface ReplicaSimulation {
    /** Runs the simulation and returns the exit status. */
    int run(String protocol, Options options, Optional<Path> logs, Optional<Path> history, JsonReport report);
}
