package dev.quorate.checker.check;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Names the files that a run writes about its models, such as {@code raft-small.itf.json}. */
public final class OutputFiles {
    /** The model that has first asked for each name. */
    private static final Map<Path, String> OWNERS = new ConcurrentHashMap<>();

    private OutputFiles() {}

    /** The file of a model. Of two such as {@code a/b-c} and {@code a-b/c}, the second gets a longer name. */
    public static Path of(Path folder, String model, String suffix) {
        String name = model.replace('/', '-');
        while (!OWNERS.computeIfAbsent(folder.resolve(name), _ -> model).equals(model)) {
            name += "+";
        }
        return folder.resolve(name + suffix);
    }
}
