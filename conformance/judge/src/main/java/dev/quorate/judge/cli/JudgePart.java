package dev.quorate.judge.cli;

import dev.quorate.suite.cli.Part;
import java.util.List;

/** Adds {@code quorate judge} and {@code quorate exercise}. */
public final class JudgePart implements Part {
    @Override
    public List<Class<?>> commands() {
        return List.of(JudgeCommand.class, ExerciseCommand.class);
    }
}
