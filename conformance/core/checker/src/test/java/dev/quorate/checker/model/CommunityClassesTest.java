package dev.quorate.checker.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommunityClassesTest {
    @Test
    void modelsMayReadOneJarAtTheSameTime(@TempDir Path folder) throws IOException {
        Path jar = folder.resolve("community.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar));
                InputStream anyClass = getClass().getResourceAsStream("CommunityClassesTest.class")) {
            out.putNextEntry(new ZipEntry("tlc2/overrides/IOUtils.class"));
            out.putNextEntry(new ZipEntry("tlc2/overrides/TLCOverrides.class"));
            anyClass.transferTo(out);
        }
        assertTrue(
                IntStream.range(0, 1000).parallel().allMatch(any -> CommunityClasses.areAllIn(jar, List.of("Spec"))));
    }

    /** Like TLC's {@code TLAPlusOperator}. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Operator {
        String identifier();

        String module();
    }

    interface Graphs {
        @Operator(identifier = "SimplePath", module = "Graphs")
        void simplePath();
    }

    /** Every class refers to itself, so this one can be its own index. */
    private static Path withGraphs(Path entry) throws IOException {
        String name = Graphs.class.getName().replace('.', '/') + ".class";
        for (Path file : List.of(entry.resolve(name), entry.resolve(ModuleFiles.INDEX))) {
            Files.createDirectories(file.getParent());
            try (InputStream code = Graphs.class.getResourceAsStream("/" + name)) {
                Files.copy(code, file);
            }
        }
        return entry;
    }

    @Test
    void compiledOverridesNameTheirOperators(@TempDir Path folder) throws IOException {
        assertEquals(
                List.of("Graphs!SimplePath"),
                CommunityClasses.ofClasses(withGraphs(folder)).toList());
    }

    @Test
    void aDamagedIndexIsBadInput(@TempDir Path folder) throws IOException {
        Files.writeString(withGraphs(folder).resolve(ModuleFiles.INDEX), "not a class");
        String message = assertThrows(BadInputException.class, () -> CommunityClasses.ofClasses(folder))
                .getMessage();
        assertTrue(message.startsWith(folder + ": cannot read its Java overrides"), message);
    }

    @Test
    void anIndexDoesNotCompeteWithALinkToIt(@TempDir Path folder) throws IOException {
        Path own = withGraphs(folder.resolve("own"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), own);
        Path module = Files.writeString(folder.resolve("Spec.tla"), "---- MODULE Spec ----\n====\n");
        assertEquals(List.of(own.toRealPath()), new ModuleFiles(module, List.of(own)).indexesAfter(List.of(link)));
    }
}
