package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.ModuleFiles;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A folder in which a test writes small specs, and checks them. */
record SpecSandbox(Path folder) {
    /** Writes a file, and the folders above it. */
    Path write(String name, String text) {
        Path file = folder.resolve(name);
        AtomicFile.write(file, text);
        return file;
    }

    /** Writes a module, whose name may begin with folders. */
    void module(String name, String body) {
        write(name + ".tla", "---- MODULE %s ----\n%s\n====\n".formatted(name.replaceFirst("(?s).*/", ""), body));
    }

    /** Writes the module {@code S} and its configuration, in which a deadlock is allowed. */
    SpecSandbox model(String body, String configuration) {
        module("specs/S", body);
        write("specs/S.cfg", configuration + "\nCHECK_DEADLOCK FALSE\n");
        return this;
    }

    /** Compiles a class that overrides the operator {@code Holds(n)} of a module with FALSE, or with TRUE. */
    void override(String entry, String type, boolean result) {
        int dot = type.lastIndexOf('.');
        Path source = write(entry + "/" + type.replace('.', '/') + ".java", """
        %s import tlc2.value.impl.*;
        public class %s { public static Value Holds(Value n) { return new BoolValue(%s); } }
        """.formatted(
                        dot < 0 ? "" : "package " + type.substring(0, dot) + ";", type.substring(dot + 1), result));
        String tlc = ModuleFiles.onClassPath("tlc2/TLC.class").orElseThrow().toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", tlc, source.toString()));
    }

    /** Checks the folder {@code specs}, in this JVM. */
    Run check(String... options) {
        return Run.of(
                Stream.concat(Stream.of("check", folder + "/specs", "--output", folder + "/output"), Stream.of(options))
                        .toArray(String[]::new));
    }

    /**
     * Runs {@code quorate check} in a JVM of its own, without the help of the launcher.
     *
     * @param environment {@code QUORATE_CLASSPATH} in it is added to the class path
     */
    Run checkIn(Path workingFolder, Map<String, String> environment, List<String> arguments) throws IOException {
        String own = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        String added = environment.getOrDefault("QUORATE_CLASSPATH", "");
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dquorate.shortRuns=true",
                "-cp",
                Library.join(Library.split(own + File.pathSeparator + added).stream()),
                Quorate.class.getName(),
                "check",
                "--output",
                folder + "/output"));
        command.addAll(arguments);
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(workingFolder.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.onExit().join().exitValue(), text);
    }
}
