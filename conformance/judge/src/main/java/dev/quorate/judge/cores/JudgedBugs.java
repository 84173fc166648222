package dev.quorate.judge.cores;

import dev.quorate.suite.bugs.BugSource;
import java.util.List;

/** Lets the judge look for the bugs of our cores. */
public final class JudgedBugs implements BugSource {
    @Override
    public String module() {
        return "conformance/judge";
    }

    @Override
    public List<Class<?>> families() {
        return List.of();
    }

    @Override
    public List<AddedLayer> layers() {
        return List.of(new JudgeLayer());
    }
}
