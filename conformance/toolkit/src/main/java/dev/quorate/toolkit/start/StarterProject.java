package dev.quorate.toolkit.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A small Maven project whose test checks a Java class against a TLA+ spec. */
public final class StarterProject {
    /** Its line that uses our action is the home of Quorate's public address. */
    static final String WORKFLOW = ".github/workflows/quorate.yml";

    /** The files of the project. They are resources of this package. */
    static final List<String> FILES = List.of(
            WORKFLOW,
            "README.md",
            "pom.xml",
            "specs/Lock.tla",
            "specs/Lock.cfg",
            "src/main/java/lock/Lock.java",
            "src/test/java/lock/LockTest.java");

    /** The toolkit, and those of our libraries that it needs. */
    private static final List<String> LIBRARIES = List.of("toolkit", "harness", "checker", "histories", "consensus");

    /** With {@code project.baseUri}, Maven would not find a folder that has a letter such as ü. */
    private static final String REPOSITORY = """
              <repositories>
                <repository>
                  <id>quorate</id>
                  <url>file://${project.basedir}/maven</url>
                </repository>
              </repositories>

            """;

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
     * @param home the folder of Quorate, from which the project gets the toolkit: it is copied from a release,
     *     and a clone can install it. Empty if Maven has the toolkit already
     * @throws IllegalArgumentException if that is no folder, or one of the files exists already. Then nothing is written
     */
    public static void create(Path folder, Optional<Path> home, PrintStream out) {
        if (folder.toString().isEmpty() || Files.isRegularFile(folder)) {
            throw new IllegalArgumentException("'" + folder + "' is not a folder.");
        }
        Optional<Path> release = home.filter(each -> Files.isDirectory(each.resolve("maven/dev/quorate")));
        Map<String, byte[]> files;
        try {
            files = files(release);
            write(files, folder);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot write the project to " + folder + ": " + e, e);
        }
        FILES.forEach(file -> out.println("wrote " + folder.resolve(file).normalize()));
        if (release.isPresent()) {
            out.println("wrote " + folder.resolve("maven").normalize() + ", with the toolkit. Commit it, too.");
        }
        out.println();
        if (new String(files.get(WORKFLOW), UTF_8).contains("OWNER/")) {
            out.println("Quorate has no public address yet. Before you push, replace OWNER/quorate in");
            out.println(WORKFLOW + " with a repository on GitHub that has a copy of Quorate.");
            out.println();
        }
        out.println("Next:");
        if (home.isPresent() && release.isEmpty()) {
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

    /** The content of each file, by its path in the project. */
    private static Map<String, byte[]> files(Optional<Path> release) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (String file : FILES) {
            try (InputStream content = StarterProject.class.getResourceAsStream(file)) {
                files.put(file, content.readAllBytes());
            }
        }
        if (release.isPresent()) {
            String pom = new String(files.get("pom.xml"), UTF_8);
            files.put(
                    "pom.xml",
                    pom.replace("  <dependencies>", REPOSITORY + "  <dependencies>")
                            .getBytes(UTF_8));
            for (String library : LIBRARIES) {
                try (Stream<Path> all = Files.walk(release.get().resolve("maven/dev/quorate/quorate-" + library))) {
                    for (Path file : all.filter(StarterProject::isNeededToBuild).toList()) {
                        files.put(release.get().relativize(file).toString(), Files.readAllBytes(file));
                    }
                }
            }
        }
        return files;
    }

    private static boolean isNeededToBuild(Path file) {
        return Files.isRegularFile(file)
                && !file.getFileName().toString().matches(".*-(sources|javadoc|cyclonedx)\\..*");
    }

    private static void write(Map<String, byte[]> files, Path folder) throws IOException {
        for (String file : files.keySet()) {
            if (Files.exists(folder.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
                throw new IllegalArgumentException(folder.resolve(file) + " exists already. Choose another folder.");
            }
        }
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path target = folder.resolve(file.getKey());
            Files.createDirectories(target.getParent());
            Files.write(target, file.getValue(), CREATE_NEW);
        }
    }
}
