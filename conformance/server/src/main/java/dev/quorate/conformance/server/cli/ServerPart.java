package dev.quorate.conformance.server.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Result;
import dev.quorate.server.cli.ByteSize;
import dev.quorate.suite.cli.AddedSimulation;
import dev.quorate.suite.cli.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Adds the commands and options that test whole servers. */
public final class ServerPart implements Part {
    @Override
    public List<Class<?>> commands() {
        return List.of(TortureCommand.class, BenchCommand.class);
    }

    @Override
    public Optional<AddedSimulation> simulation() {
        return Optional.of(new ReplicasOption());
    }

    @Override
    public Map<String, Function<Path, Result>> historyModels() {
        return Map.of("etcd", new WatchHistories("etcd")::check, "zookeeper", new WatchHistories("zookeeper")::check);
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
