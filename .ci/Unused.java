import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Fails if main code declares a class, method or constant whose name nothing uses, in any module or test. Error Prone
 * sees one file at a time, so it finds only the private ones. This compares names and not symbols, so it misses an
 * unused {@code size()}; the coverage report shows those. Run it in the top folder: {@code java .ci/Unused.java}.
 */
final class Unused extends TreeScanner<Void, Path> {
    private static final Pattern WORD = Pattern.compile("\\w+");
    /** Where reflection, a service loader or a page in the browser may name a declaration. */
    private static final Pattern OTHER_CODE = Pattern.compile(".*(\\.(yaml|xml|js)|/services/[^/]*|/launch)");

    private record Declaration(Path file, String name) {}

    private final List<Declaration> declared = new ArrayList<>();
    private final Set<String> used = new HashSet<>(Set.of("main", "<init>", "", "serialVersionUID"));

    public static void main(String[] arguments) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(Path.of(""))) {
            files = all.filter(file -> Files.isRegularFile(file) && !("/" + file).contains("/target/"))
                    // Beside these, a user may keep a project of `quorate init`, or an exercise.
                    .filter(file -> file.toString().matches("(\\.\\w+|conformance|impl|specs)/.*|pom\\.xml|quorate"))
                    .sorted()
                    .toList();
        }
        Unused scanner = new Unused();
        for (Path file : files) {
            if (OTHER_CODE.matcher(file.toString()).matches()) {
                scanner.useWords(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        var sources = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)
                .getJavaFileObjectsFromPaths(
                        files.stream().filter(file -> file.toString().endsWith(".java")).toList());
        for (CompilationUnitTree unit : ((JavacTask) javac.getTask(null, null, null, null, null, sources)).parse()) {
            scanner.scan(unit, Path.of(unit.getSourceFile().getName()));
        }
        scanner.declared.removeIf(each -> scanner.used.contains(each.name()));
        scanner.declared.forEach(each -> System.err.println(each.file() + ": nothing uses " + each.name()));
        System.exit(scanner.declared.isEmpty() ? 0 : 1);
    }

    @Override
    public Void scan(Tree tree, Path file) {
        if (tree instanceof IdentifierTree identifier) {
            used.add(identifier.getName().toString());
        } else if (tree instanceof MemberSelectTree member) {
            used.add(member.getIdentifier().toString());
        } else if (tree instanceof MemberReferenceTree reference) {
            used.add(reference.getName().toString());
        } else if (tree instanceof LiteralTree literal && literal.getValue() instanceof String text) {
            // A name for reflection, but not a sentence.
            if (!text.contains(" ")) {
                useWords(text);
            }
        } else if (tree instanceof ClassTree type) {
            declare(file, type.getSimpleName(), type.getModifiers());
            // values() may use the constants of an enum, and equals() the components of a record.
            for (Tree member : type.getMembers()) {
                if (member instanceof VariableTree field
                        && type.getKind() != Tree.Kind.ENUM
                        && field.getInitializer() != null) {
                    declare(file, field.getName(), field.getModifiers());
                }
            }
        } else if (tree instanceof MethodTree method) {
            declare(file, method.getName(), method.getModifiers());
        }
        return tree instanceof ImportTree ? null : super.scan(tree, file);
    }

    /** An annotation means that a superclass or a framework is the user. */
    private void declare(Path file, CharSequence name, ModifiersTree modifiers) {
        if (file.toString().contains("/src/main/java/dev/quorate/")
                && modifiers.getAnnotations().stream()
                        .allMatch(each -> each.toString().matches("@(Nullable|SuppressWarnings).*"))) {
            declared.add(new Declaration(file, name.toString()));
        }
    }

    private void useWords(String text) {
        WORD.matcher(text).results().forEach(word -> used.add(word.group()));
    }
}
