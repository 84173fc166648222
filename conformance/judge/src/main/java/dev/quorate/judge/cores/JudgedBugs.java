package dev.quorate.judge.cores;

import dev.quorate.suite.bugs.BugSource;
import dev.quorate.suite.bugs.Layer;
import java.util.List;
import java.util.Map;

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
    public Map<Layer, LayerSearch> layers() {
        return Map.of(Layer.JUDGE, new JudgeLayer());
    }
}
