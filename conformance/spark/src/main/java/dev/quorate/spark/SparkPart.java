package dev.quorate.spark;

import dev.quorate.suite.cli.Distributor;
import dev.quorate.suite.cli.Part;
import java.util.List;
import java.util.Optional;

/** Adds {@code quorate check --spark}. */
public final class SparkPart implements Part {
    @Override
    public List<Class<?>> commands() {
        return List.of();
    }

    @Override
    public Optional<Distributor> distributor() {
        return Optional.of(new SparkOptions());
    }
}
