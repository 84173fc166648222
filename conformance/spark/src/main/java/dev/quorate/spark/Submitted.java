package dev.quorate.spark;

import dev.quorate.suite.cli.Quorate;
import java.io.File;
import java.util.ArrayList;
import java.util.List;

/** The entry point for {@code spark-submit quorate.jar check DIR}, which has chosen the master already. */
public final class Submitted {
    private Submitted() {}

    /** Runs a command as with {@code --spark}, and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        // If TLC has to check a model, it starts with this class path.
        SparkConnection.ownJar()
                .ifPresent(jar -> System.setProperty(
                        "java.class.path", jar + File.pathSeparator + System.getProperty("java.class.path")));
        List<String> all = new ArrayList<>(List.of(arguments));
        if (!all.isEmpty() && all.stream().noneMatch(argument -> argument.matches("--spark(=.*)?"))) {
            all.add(1, "--spark=" + System.getProperty("spark.master", "local[*]"));
        }
        Quorate.main(all.toArray(String[]::new));
    }
}
