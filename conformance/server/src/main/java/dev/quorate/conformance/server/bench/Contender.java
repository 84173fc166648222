package dev.quorate.conformance.server.bench;

import dev.quorate.conformance.server.processes.LocalServer;
import dev.quorate.conformance.server.processes.ServerProgram;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * A system to measure, such as zookeeper.
 *
 * @param program runs the servers of a new cluster
 * @param size the number of servers
 * @param fsyncs the metric in which the servers count their fsyncs
 */
public record Contender(
        String name,
        Supplier<ServerProgram> program,
        int size,
        Optional<String> fsyncs,
        Client client,
        Scenario scenario) {

    /** Whether a follower serves clients. The client of jraft always looks for the leader. */
    boolean servesAtFollowers() {
        return size > 1 && !client.target().equals("jraft");
    }

    /**
     * The library that connects to the servers.
     *
     * @param target the name of a {@link Target.Provider} on the class path
     * @param port where it connects to a server
     */
    record Client(String target, String classPath, ToIntFunction<LocalServer> port) {}

    /** What happens to the servers while they are measured. */
    interface Scenario {

        /** Nothing happens, and each workload is measured once. */
        Scenario PLAIN = (trial, workload, results) -> results.accept(trial.measure(workload));

        /** Measures a workload, once or in several slices. */
        void run(Trial trial, Workload workload, Consumer<Level> results) throws IOException;
    }
}
