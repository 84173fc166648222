package dev.quorate.suite;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks how the code is divided into Maven's modules. */
class ModulesTest {
    @Test
    void noPackageIsSplitOverModules() {
        Map<String, Set<String>> modules = sources().stream()
                .map(file -> file.getParent().toString().split("/src/main/java/", -1))
                .collect(groupingBy(parts -> parts[1], mapping(parts -> parts[0], toSet())));
        assertTrue(modules.containsKey("dev/quorate/raft"), modules::toString);
        modules.values().removeIf(each -> each.size() == 1);
        assertEquals(Map.of(), modules);
    }

    @Test
    void noPackagesImportEachOtherInACircle() throws IOException {
        Pattern imported = Pattern.compile("(?m)^import (?:static )?([a-z0-9.]+)\\.[A-Z]");
        Map<String, Set<String>> uses = new TreeMap<>();
        for (Path file : sources()) {
            String own = file.getParent()
                    .toString()
                    .replaceFirst(".*/src/main/java/", "")
                    .replace('/', '.');
            Set<String> used = uses.computeIfAbsent(own, any -> new TreeSet<>());
            imported.matcher(Files.readString(file)).results().forEach(found -> used.add(found.group(1)));
            used.remove(own);
        }
        assertTrue(uses.get("dev.quorate.raft").contains("dev.quorate.core"));
        // Our classes in the packages of other projects share the circles of those.
        uses.keySet().removeIf(name -> !name.startsWith("dev.quorate."));
        do {
            uses.values().forEach(used -> used.retainAll(uses.keySet()));
        } while (uses.values().removeIf(Set::isEmpty));
        assertEquals(Map.of(), uses);
    }

    private static List<Path> sources() {
        return Repository.files().stream()
                .filter(file -> file.toString().matches(".*/src/main/java/.*\\.java"))
                .toList();
    }
}
