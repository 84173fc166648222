package dev.quorate.checker.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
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
}
