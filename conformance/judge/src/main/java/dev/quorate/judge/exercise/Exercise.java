package dev.quorate.judge.exercise;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.core.NodeId;
import dev.quorate.harness.search.StepLimit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The files of the exercise.
 *
 * @param folder the folder in which a student writes a Raft
 */
public record Exercise(Path folder) {
    private static final String SUBMISSION = "MyRaft.java";

    /** The file with the state and the messages of a node. */
    private static final String GIVEN = "Node.java";

    /** Connects the two with our own types. */
    private static final String BRIDGE = "Bridge.java";

    /** The file that the student edits. */
    public Path submission() {
        return folder.resolve(SUBMISSION);
    }

    /**
     * Writes the files, except those that exist already.
     *
     * @return the new files
     * @throws BadInputException if there is nothing to write
     */
    public List<Path> write() {
        if (Files.isRegularFile(folder)) {
            throw new BadInputException(folder + ": this is a file; name a folder");
        }
        List<Path> written = new ArrayList<>();
        try {
            Files.createDirectories(folder);
            for (String name : List.of(SUBMISSION, GIVEN)) {
                Path file = folder.resolve(name);
                if (!Files.exists(file)) {
                    written.add(Files.writeString(file, resource(name)));
                }
            }
        } catch (IOException e) {
            throw new BadInputException(folder + ": cannot write the files: " + e, e);
        }
        if (written.isEmpty()) {
            throw new BadInputException(folder + ": the exercise is here already; to judge it, leave out --new");
        }
        return written;
    }

    /**
     * Compiles the files.
     *
     * @return creates a node from its name and the names of all nodes
     * @throws BadInputException with the messages of the compiler, if there are errors
     */
    Constructor<? extends StudentNode> compile() {
        if (!Files.isRegularFile(submission())) {
            throw new BadInputException(submission() + ": there is no such file; to begin, run `quorate exercise --new "
                    + Escaped.shell(folder) + "`");
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new BadInputException("this Java has no compiler; install a JDK instead of a JRE");
        }
        StringWriter messages = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
                Classes classes = new Classes(files);
                Stream<Path> own = Files.list(folder)) {
            List<JavaFileObject> sources = new ArrayList<>(List.of(source(BRIDGE), source(GIVEN)));
            files.getJavaFileObjects(own.filter(Exercise::isOwn).sorted().toArray(Path[]::new))
                    .forEach(sources::add);
            List<String> options = List.of(
                    "--release", "25", "-proc:none", "-nowarn", "-g", "-cp", System.getProperty("java.class.path"));
            if (!compiler.getTask(messages, classes, null, options, null, sources)
                    .call()) {
                throw new BadInputException(messages.toString().stripTrailing());
            }
            return new Loader(classes.written)
                    .loadClass("Bridge")
                    .asSubclass(StudentNode.class)
                    .getConstructor(NodeId.class, List.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load " + BRIDGE, e);
        } catch (IOException e) {
            throw new UncheckedIOException(folder + ": cannot read the files: " + e.getMessage(), e);
        }
    }

    /** Only classes count. Editors also leave files such as {@code .#MyRaft.java} and {@code module-info.java}. */
    private static boolean isOwn(Path file) {
        String name = file.getFileName().toString();
        return name.matches("\\p{javaJavaIdentifierPart}+\\.java") && Files.isRegularFile(file) && !isGiven(name);
    }

    /** Whether the student has not written this file. */
    static boolean isGiven(String file) {
        return file.equals(GIVEN) || file.equals(BRIDGE);
    }

    private static String resource(String name) {
        try (InputStream text = Exercise.class.getResourceAsStream(name)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(name + ": cannot read the resource", e);
        }
    }

    /** A source that is not in the student's folder. */
    private static JavaFileObject source(String name) {
        return new SimpleJavaFileObject(URI.create("given:///" + name), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return resource(name);
            }
        };
    }

    /** Keeps compiled classes in memory. */
    private static final class Classes extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> written = new HashMap<>();

        Classes(JavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("compiled:///" + name), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return written.computeIfAbsent(name, ignored -> new ByteArrayOutputStream());
                }
            };
        }
    }

    private static final class Loader extends ClassLoader {
        private final Map<String, ByteArrayOutputStream> classes;

        Loader(Map<String, ByteArrayOutputStream> classes) {
            super(Exercise.class.getClassLoader());
            this.classes = classes;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (!classes.containsKey(name)) {
                throw new ClassNotFoundException(name);
            }
            byte[] compiled = classes.get(name).toByteArray();
            byte[] code = name.equals("Bridge") ? compiled : StepLimit.in(compiled);
            return defineClass(name, code, 0, code.length);
        }
    }
}
