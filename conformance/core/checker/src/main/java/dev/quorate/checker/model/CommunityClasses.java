package dev.quorate.checker.model;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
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
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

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
            for (String type : classesIn(Library.read(entry, ModuleFiles.INDEX), ClassEntry.class)) {
                for (Annotation annotation : annotationsIn(Library.read(entry, type + ".class"))) {
                    Map<String, Object> mark = valuesOf(annotation);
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
                if (classesIn(code, ClassEntry.class).stream().anyMatch(LINKING.asMatchPredicate())) {
                    return true;
                }
                for (String type : classesIn(code, MemberRefEntry.class).stream()
                        .filter(seen::add)
                        .toList()) {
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

    /** The annotations of all methods. */
    private static List<Annotation> annotationsIn(byte[] code) {
        List<Annotation> found = new ArrayList<>();
        for (MethodModel method : code.length == 0
                ? List.<MethodModel>of()
                : ClassFile.of().parse(code).methods()) {
            method.findAttribute(Attributes.runtimeVisibleAnnotations())
                    .ifPresent(all -> found.addAll(all.annotations()));
            method.findAttribute(Attributes.runtimeInvisibleAnnotations())
                    .ifPresent(all -> found.addAll(all.annotations()));
        }
        return found;
    }

    private static Map<String, Object> valuesOf(Annotation annotation) {
        Map<String, Object> values = new HashMap<>();
        for (var element : annotation.elements()) {
            if (element.value() instanceof AnnotationValue.OfConstant constant) {
                values.put(element.name().stringValue(), constant.resolvedValue());
            }
        }
        return values;
    }

    /** The classes that one kind of entry in the constant pool names: all classes, or the owners of used fields and methods. */
    private static List<String> classesIn(byte[] code, Class<? extends PoolEntry> kind) {
        if (code.length == 0) {
            return List.of();
        }
        return StreamSupport.stream(ClassFile.of().parse(code).constantPool().spliterator(), false)
                .filter(kind::isInstance)
                .map(entry -> entry instanceof MemberRefEntry member ? member.owner() : (ClassEntry) entry)
                .map(ClassEntry::asInternalName)
                .toList();
    }
}
