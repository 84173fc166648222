package dev.quorate.course.cli;

import dev.quorate.suite.cli.Part;
import java.util.List;

/** Adds {@code quorate course}. */
public final class CoursePart implements Part {
    @Override
    public List<Class<?>> commands() {
        return List.of(CourseCommand.class);
    }
}
