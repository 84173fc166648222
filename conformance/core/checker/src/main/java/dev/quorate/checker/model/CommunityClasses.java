package dev.quorate.checker.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassReader;

/** The Java classes of the CommunityModules. They need a newer TLC, and the bundled one has its own code for them. */
final class CommunityClasses {
    private static final Pattern KNOWN = Pattern.compile(
            "tlc2/overrides/(BagsExt|Bitwise|CSV|Combinatorics|CommunityModules|DyadicRationals|FiniteSetsExt|Functions"
                    + "|GraphViz|Graphs|IOUtils|Json|SVG|SequencesExt|Statistics|TLCExt|UndirectedGraphs|VectorClocks)");

    private static final Pattern LINKING = Pattern.compile(
            "java/lang/(Throwable|(Linkage|NoClassDefFound|NoSuchMethod)?Error|ClassNotFoundException)");

    /** The tag of a class in the constant pool. */
    private static final int CLASS = 7;

    private CommunityClasses() {}

    /** Whether a folder or jar has these classes, and no other override for one of some modules. A fork may have added its own. */
    static boolean areAllIn(Path entry, List<String> modules) {
        if (!Library.has(entry, "tlc2/overrides/IOUtils.class")) {
            return false;
        }
        try {
            for (String type : classesIn(Library.read(entry, ModuleFiles.INDEX))) {
                String code = KNOWN.matcher(type).matches()
                        ? ""
                        : new String(Library.read(entry, type + ".class"), StandardCharsets.ISO_8859_1);
                // An annotation names the module. In a class file, a string follows its length.
                if (code.contains("RuntimeVisibleAnnotations")
                        && modules.stream().anyMatch(name -> code.contains("\0" + (char) name.length() + name))) {
                    return false;
                }
            }
            return true;
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw unreadable(entry, e);
        }
    }

    /** Whether an entry's index may catch the error of a missing class, as that of the CommunityModules does. Users copy it. */
    static boolean hidesMissingClasses(Path entry) {
        try {
            return classesIn(Library.read(entry, ModuleFiles.INDEX)).stream().anyMatch(LINKING.asMatchPredicate());
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw unreadable(entry, e);
        }
    }

    private static BadInputException unreadable(Path entry, Exception e) {
        return new BadInputException(entry + ": cannot read its Java overrides: " + e.getMessage(), e);
    }

    private static List<String> classesIn(byte[] code) {
        if (code.length == 0) {
            return List.of();
        }
        ClassReader reader = new ClassReader(code);
        char[] buffer = new char[reader.getMaxStringLength()];
        return IntStream.range(1, reader.getItemCount())
                .map(reader::getItem)
                .filter(at -> at > 0 && reader.readByte(at - 1) == CLASS)
                .mapToObj(at -> reader.readUTF8(at, buffer))
                .toList();
    }
}
