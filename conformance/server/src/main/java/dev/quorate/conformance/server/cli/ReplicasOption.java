package dev.quorate.conformance.server.cli;

import dev.quorate.conformance.server.replicas.ServerProfiles;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.suite.cli.AddedSimulation;
import dev.quorate.suite.cli.JsonReport;
import dev.quorate.suite.cli.UnusedOptions;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Adds {@code quorate simulate --replicas}. */
final class ReplicasOption implements AddedSimulation {

    @Option(
            names = "--replicas",
            description = {
                "Simulate whole servers, from the requests of etcd's and ZooKeeper's clients to the disk.",
                "SPEC is then raft, multi-paxos or zab, and --steps counts client requests.",
                "--log names a folder, and replaces the logs in it; it needs --run.",
                "The defaults are 3 nodes and the profile swarm, in which each run draws its own settings.",
                "In the profile sick, a minority stays sick while clients write.",
                "In the profile slow, that minority is slow with large snapshots."
            })
    private boolean isGiven;

    @Override
    public boolean isGiven() {
        return isGiven;
    }

    @Override
    public void check(CommandSpec command) {
        UnusedOptions.note(command, "with --replicas", "--consistency", "--reads", "--run-steps");
    }

    @Override
    public int defaultNodes() {
        return 3;
    }

    @Override
    public Profile profile(Optional<String> name) {
        return name.map(ServerProfiles::of).orElse(ServerProfiles.SWARM);
    }

    @Override
    public int run(String spec, Options options, Optional<Path> log, Optional<Path> history, JsonReport report) {
        return new ReplicaSimulations(spec, options, log).run(history, report);
    }
}
