package dev.quorate.checker.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The Java classes of the CommunityModules. They need a newer TLC, and the compiler has its own code for them. */
final class CommunityClasses {
    /** The operators for which we have code, a refusal, or a definition that means the same. Each line begins with their module. */
    private static final Set<String> KNOWN = """
            BagsExt FoldBag
            Bitwise And Not Or Xor shiftR
            CSV CSVRead CSVRecords CSVWrite CSVWriteRecord
            Combinatorics choose factorial
            DyadicRationals Reduce
            FiniteSetsExt FoldSet Quantify kSubset
            Functions AntiFunction FoldFunction FoldFunctionOnSet IsInjective
            GraphViz DotDiGraph
            Graphs AreConnectedIn IsStronglyConnected SimplePath
            IOUtils Deserialize IODeserialize IOSerialize Serialize atoi
            IOUtils IOEnv IOEnvExec IOEnvExecTemplate IOExec IOExecTemplate
            Json JsonDeserialize JsonSerialize ToJson ToJsonArray ToJsonObject ndJsonDeserialize ndJsonSerialize
            SVG NodeOfRingNetwork NodesOfDirectedMultiGraph PointOnLine SVGElemToString
            SequencesExt AllSubSeqs Contains IsInjective IsPrefix LongestCommonPrefix SetToSeq SetToSeqs Suffixes
            SequencesExt FoldLeft FoldLeftDomain FoldRight FoldRightDomain FoldSeq
            SequencesExt RemoveFirst RemoveFirstMatch ReplaceAllSubSeqs ReplaceFirstSubSeq
            SequencesExt SelectInSeq SelectInSubSeq SelectLastInSeq SelectLastInSubSeq
            Statistics ChiSquare
            TLCExt AssertError PickSuccessor TLCDefer TLCNoOp Trace
            UndirectedGraphs AreConnectedIn ConnectedComponents SimplePath
            VectorClocks CausalOrder
            """.lines()
            .map(line -> line.split(" ", -1))
            .flatMap(words -> Stream.of(words).skip(1).map(operator -> words[0] + "!" + operator))
            .collect(Collectors.toUnmodifiableSet());

    private static final Pattern ANNOTATION =
            Pattern.compile("(?m)^\\h*@\\w+\\((?:identifier|definition) = \"(\\w+)\", module = \"(\\w+)\"");

    private static final Pattern LINKING = Pattern.compile(
            "java/lang/(Throwable|(Linkage|NoClassDefFound|NoSuchMethod)?Error|(ClassNotFound|ReflectiveOperation)?Exception)");

    // The tags in the constant pool: of a class, and of the fields and methods that are used.
    private static final Set<Integer> CLASS = Set.of(7);
    private static final Set<Integer> MEMBERS = Set.of(9, 10, 11);

    private static final Map<String, List<Overridden>> IN_JARS = new ConcurrentHashMap<>();

    private CommunityClasses() {}

    /** Whether a folder or jar has these classes, and no other override for one of some modules. A fork may have added its own. */
    static boolean areAllIn(Path entry, List<String> modules) {
        if (!Library.has(entry, "tlc2/overrides/IOUtils.class")) {
            return false;
        }
        return compiledIn(entry).stream().allMatch(one -> !modules.contains(one.module) || one.isKnown());
    }

    /** The operators, such as {@code Graphs!SimplePath}, that the classes in a folder or jar override. Each release has added some. */
    static Stream<String> ofClasses(Path entry) {
        return compiledIn(entry).stream().map(Overridden::name);
    }

    /** The same for their sources. */
    static Stream<String> ofSources(Path entry) {
        StringBuilder text = new StringBuilder();
        try {
            for (String module :
                    KNOWN.stream().map(name -> name.split("!", 2)[0]).distinct().toList()) {
                text.append(
                        new String(Library.read(entry, "tlc2/overrides/" + module + ".java"), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw unreadable(entry, e);
        }
        return ANNOTATION.matcher(text).results().map(found -> found.group(2) + "!" + found.group(1));
    }

    private record Overridden(String type, String module, Object operator) {
        String name() {
            return module + "!" + operator;
        }

        boolean isKnown() {
            // In 2021, the folds of Functions were in the class SequencesExt.
            return KNOWN.contains(name()) && type.matches("tlc2/overrides/(SequencesExt|" + module + ")");
        }
    }

    private static List<Overridden> compiledIn(Path entry) {
        return Files.isRegularFile(entry)
                ? IN_JARS.computeIfAbsent(Library.versionOf(entry), _ -> read(entry))
                : read(entry);
    }

    private static List<Overridden> read(Path entry) {
        List<Overridden> found = new ArrayList<>();
        try {
            for (String type : classesIn(Library.read(entry, ModuleFiles.INDEX), CLASS)) {
                for (Map<String, Object> mark : annotationsIn(Library.read(entry, type + ".class"))) {
                    if (mark.get("module") instanceof String module) {
                        found.add(
                                new Overridden(type, module, mark.getOrDefault("identifier", mark.get("definition"))));
                    }
                }
            }
            return found;
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw unreadable(entry, e);
        }
    }

    /**
     * Whether an entry's index may catch the error of a missing class, as that of the CommunityModules does. Users copy it.
     *
     * @param library has the classes that the index calls, which count, too
     */
    static boolean hidesMissingClasses(Path entry, List<Path> library) {
        try {
            Set<String> seen = new HashSet<>();
            Deque<byte[]> called = new ArrayDeque<>(List.of(Library.read(entry, ModuleFiles.INDEX)));
            while (!called.isEmpty()) {
                byte[] code = called.poll();
                if (classesIn(code, CLASS).stream().anyMatch(LINKING.asMatchPredicate())) {
                    return true;
                }
                for (String type :
                        classesIn(code, MEMBERS).stream().filter(seen::add).toList()) {
                    for (Path other : library) {
                        called.add(Library.read(other, type + ".class"));
                    }
                }
            }
            return false;
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw unreadable(entry, e);
        }
    }

    private static BadInputException unreadable(Path entry, Exception e) {
        return new BadInputException(entry + ": cannot read its Java overrides: " + e.getMessage(), e);
    }

    /** The values of each annotation of a method. */
    private static List<Map<String, Object>> annotationsIn(byte[] code) {
        List<Map<String, Object>> found = new ArrayList<>();
        AnnotationVisitor values = new AnnotationVisitor(Opcodes.ASM9) {
            @Override
            public void visit(String name, Object value) {
                found.getLast().put(name, value);
            }
        };
        MethodVisitor marks = new MethodVisitor(Opcodes.ASM9) {
            @Override
            public AnnotationVisitor visitAnnotation(String type, boolean isVisible) {
                found.add(new HashMap<>());
                return values;
            }
        };
        ClassVisitor methods = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return marks;
            }
        };
        if (code.length > 0) {
            new ClassReader(code).accept(methods, ClassReader.SKIP_CODE);
        }
        return found;
    }

    private static List<String> classesIn(byte[] code, Set<Integer> tags) {
        if (code.length == 0) {
            return List.of();
        }
        ClassReader reader = new ClassReader(code);
        char[] buffer = new char[reader.getMaxStringLength()];
        return IntStream.range(1, reader.getItemCount())
                .map(reader::getItem)
                .filter(at -> at > 0 && tags.contains(reader.readByte(at - 1)))
                .mapToObj(at -> tags.equals(CLASS) ? reader.readUTF8(at, buffer) : reader.readClass(at, buffer))
                .toList();
    }
}
