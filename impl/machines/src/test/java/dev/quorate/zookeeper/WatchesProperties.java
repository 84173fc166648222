package dev.quorate.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

class WatchesProperties {
    /** In these names, characters that are sorted before and after the slash follow a common prefix. */
    @Provide
    Arbitrary<String> paths() {
        return Arbitraries.of("a", "a-", "aa").list().ofMaxSize(4).map(names -> "/" + String.join("/", names));
    }

    @Property(tries = 1000)
    void aChangeFiresTheRecursiveWatchesOfAllItsAncestors(
            @ForAll @Size(max = 20) Set<@From("paths") String> watched, @ForAll("paths") String changed) {
        Watches<String> watches = Watches.none();
        for (String path : watched) {
            watches = watches.add(path, path, Watches.Type.RECURSIVE);
        }
        assertEquals(
                watched.stream()
                        .filter(path -> path.equals("/") || (changed + "/").startsWith(path + "/"))
                        .collect(Collectors.toSet()),
                watches.fire(new Change(Change.Kind.DATA_CHANGED, changed, Acl.OPEN)).events().stream()
                        .map(Watches.Event::connection)
                        .collect(Collectors.toSet()));
    }
}
