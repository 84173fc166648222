package dev.quorate.checker.check;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PatchesInTheKeyTest {
    /** No Java code calls the corrections, so the key finds them only by the names in the table of patches. */
    @Test
    void aCachedResultDependsOnTheCorrectionsOfTlc() throws Exception {
        ContentHash hash = new ContentHash(List.of());
        hash.add("").addClasses(ResultCache.class);
        Field field = ContentHash.class.getDeclaredField("classes");
        field.setAccessible(true);
        Map<?, ?> hashed = (Map<?, ?>) field.get(hash);
        assertTrue(hashed.containsKey("tlc2/tool/liveness/LivenessCorrections"));
        try (Stream<Path> files = Files.list(Path.of("src/main/java/tlc2/corrections"))) {
            files.map(file -> file.getFileName().toString().replace(".java", ""))
                    .filter(name -> !name.equals("package-info"))
                    .forEach(name -> assertTrue(hashed.containsKey("tlc2/corrections/" + name), name));
        }
    }
}
