package dev.quorate.toolkit.cli;

import dev.quorate.suite.cli.Part;
import java.util.List;

/** Adds {@code quorate init}. */
public final class ToolkitPart implements Part {
    @Override
    public List<Class<?>> commands() {
        return List.of(InitCommand.class);
    }
}
