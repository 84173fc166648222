package dev.quorate.suite.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.checker.model.BadInputException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** All bugs that can be planted in the code. Tests, simulations and {@code quorate bugs} take them from here. */
public final class BugCatalog {
    /** Those on the class path, in the order of their folders. */
    static final List<BugSource> SOURCES =
            ServiceLoader.load(BugSource.class, BugSource.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .sorted(Comparator.comparing(BugSource::module))
                    .toList();

    private BugCatalog() {}

    /** All bugs, by protocol. */
    public static List<KnownBug> all() {
        return SOURCES.stream()
                .flatMap(source -> source.families().stream())
                .flatMap(family -> Arrays.stream(family.getDeclaredMethods())
                        .filter(method -> method.isAnnotationPresent(Bug.class))
                        .map(KnownBug::of)
                        .sorted(Comparator.comparing(KnownBug::name)))
                .toList();
    }

    /** The bug with this name, such as {@code raft/forgotten-vote}. */
    public static Optional<KnownBug> find(String name) {
        return all().stream().filter(bug -> bug.name().equals(name)).findFirst();
    }

    /** The layers of the core, and then those of the sources on the class path. */
    public static List<Layer> layers() {
        return Stream.<Layer>concat(
                        Arrays.stream(CoreLayer.values()), SOURCES.stream().flatMap(source -> source.layers().stream()))
                .toList();
    }

    /**
     * The layer with this name.
     *
     * @throws BadInputException if no layer has this name
     */
    public static Layer layer(String name) {
        List<String> names = layers().stream().map(Layer::toString).toList();
        BadInputException.checkOneOf("layer", name, names);
        return layers().get(names.indexOf(name));
    }

    /** The source that records what a layer makes of a bug: the one that runs the layer, or else that of the bug. */
    static BugSource recording(KnownBug bug, Layer layer) {
        return SOURCES.stream()
                .filter(source -> source.layers().contains(layer))
                .findFirst()
                .or(() -> SOURCES.stream()
                        .filter(source -> source.families().contains(bug.code().getDeclaringClass()))
                        .findFirst())
                .orElseThrow();
    }
}
