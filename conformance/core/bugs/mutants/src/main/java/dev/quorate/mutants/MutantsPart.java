package dev.quorate.mutants;

import dev.quorate.suite.cli.Part;
import java.util.List;

/** Adds {@code quorate mutants}. */
public final class MutantsPart implements Part {
    @Override
    public List<Class<?>> commands() {
        return List.of(MutantsCommand.class);
    }
}
