package dev.quorate.toolkit.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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
            create(Path.of(arguments.length == 1 ? "." : arguments[1]), Optional.empty(), System.out);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }

    /**
     * Writes the project into a folder, and prints what to do next.
     *
     * @param home the folder of Quorate, from which the project gets the toolkit: a release has it in a Maven
     *     repository, and a clone can install it. Empty if Maven has the toolkit already
     * @throws IllegalArgumentException if that is no folder, or one of the files exists already. Then nothing is written
     */
    public static void create(Path folder, Optional<Path> home, PrintStream out) {
        if (folder.toString().isEmpty() || Files.isRegularFile(folder)) {
            throw new IllegalArgumentException("'" + folder + "' is not a folder.");
        }
        for (String file : FILES) {
            if (Files.exists(folder.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
                throw new IllegalArgumentException(folder.resolve(file) + " exists already. Choose another folder.");
            }
        }
        Optional<Path> repository =
                home.map(each -> each.resolve("maven")).filter(each -> Files.isDirectory(each.resolve("dev/quorate")));
        for (String file : FILES) {
            copy(file, folder.resolve(file), file.equals("pom.xml") ? repository : Optional.empty());
            out.println("wrote " + folder.resolve(file).normalize());
        }
        out.println();
        out.println("Next:");
        if (home.isPresent() && repository.isEmpty()) {
            out.println("    mvn -B -q -f " + quoted(home.get().resolve("pom.xml"))
                    + " install -Dquick -Dmaven.test.skip -pl conformance/toolkit -am");
        }
        if (!folder.normalize().toString().isEmpty()) {
            out.println("    cd " + quoted(folder));
        }
        out.println("    mvn test");
    }

    /** The path as one word for a POSIX shell. With {@code java -jar}, this class cannot use those of other modules. */
    private static String quoted(Path path) {
        String text = (path.toString().startsWith("-") ? "./" : "") + path;
        return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private static void copy(String file, Path target, Optional<Path> repository) {
        try (InputStream content = StarterProject.class.getResourceAsStream(file)) {
            String text = new String(content.readAllBytes(), UTF_8);
            Files.createDirectories(target.getParent());
            Files.writeString(
                    target, repository.map(each -> withRepository(text, each)).orElse(text), CREATE_NEW);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot write " + target + ": " + e, e);
        }
    }

    private static String withRepository(String pom, Path repository) {
        return pom.replace("  <dependencies>", """
                  <repositories>
                    <repository>
                      <id>quorate</id>
                      <url>%s</url>
                    </repository>
                  </repositories>

                  <dependencies>\
                """.formatted(url(repository).replace("&", "&amp;")));
    }

    /** Unlike {@link Path#toUri}, leaves letters such as ü as they are. Maven would decode each of their bytes alone. */
    private static String url(Path folder) {
        try {
            return new URI("file", "", folder.toUri().getPath(), null, null).toString();
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(folder + " has no URL", e);
        }
    }
}
