package dev.quorate.toolkit.start;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** A small Maven project whose test checks a Java class against a TLA+ spec. */
public final class StarterProject {
    /** The files of the project. They are resources of this package. */
    static final List<String> FILES = List.of(
            "README.md",
            "pom.xml",
            "specs/Lock.tla",
            "specs/Lock.cfg",
            "src/main/java/lock/Lock.java",
            "src/test/java/lock/LockTest.java");

    private StarterProject() {}

    /** Runs {@code init [DIR]} without the other commands, so that the jar of the toolkit is enough to begin. */
    public static void main(String[] arguments) {
        if (arguments.length < 1
                || arguments.length > 2
                || !arguments[0].equals("init")
                || arguments[arguments.length - 1].matches("(-.*)?")) {
            System.err.println("Usage: java -jar quorate-toolkit.jar init [DIR]");
            System.exit(2);
        }
        try {
            create(Path.of(arguments.length == 1 ? "." : arguments[1]), System.out);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }

    /**
     * Writes the project into a folder, and prints what to do next.
     *
     * @throws IllegalArgumentException if one of the files exists already. Then nothing is written
     */
    public static void create(Path folder, PrintStream out) {
        for (String file : FILES) {
            if (Files.exists(folder.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
                throw new IllegalArgumentException(folder.resolve(file) + " exists already. Choose another folder.");
            }
        }
        for (String file : FILES) {
            copy(file, folder.resolve(file));
            out.println("wrote " + folder.resolve(file).normalize());
        }
        out.println();
        out.println("Next:");
        if (!folder.normalize().toString().isEmpty()) {
            out.println("    cd " + folder);
        }
        out.println("    mvn test");
    }

    private static void copy(String file, Path target) {
        try (InputStream content = StarterProject.class.getResourceAsStream(file)) {
            Files.createDirectories(target.getParent());
            Files.copy(content, target);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot write " + target + ": " + e, e);
        }
    }
}
