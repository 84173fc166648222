package dev.quorate.suite.bugs;

import dev.quorate.conformance.check.ParallelTasks;
import dev.quorate.conformance.model.Catalog;
import dev.quorate.conformance.trace.Traces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Has the layers look for bugs. */
public final class BugChecks {
    private final ProtocolLayers protocols;
    private final Path home;

    /** @param home the folder with the specs and traces */
    public BugChecks(Catalog catalog, Path home) {
        this.home = home;
        protocols = new ProtocolLayers(catalog, new Traces(home.resolve("traces")));
    }

    /** Whether a layer runs the code that has the bug. */
    public boolean applies(KnownBug bug, Layer layer) {
        return switch (layer) {
            case JUDGE -> JudgeLayer.applies(bug);
            case REPLICAS, RACES -> BuggyReplicas.runs(bug, layer);
            default -> !bug.family().spec().equals("server") && protocols.applies(bug, layer);
        };
    }

    /** The finding of a layer that applies; empty if it misses the bug. */
    private Optional<BugFinding> find(KnownBug bug, Layer layer) {
        return switch (layer) {
            case MODEL_CHECK -> protocols.modelCheck(bug);
            case REPLAY -> protocols.replay(bug);
            case CONFORM -> protocols.conform(bug);
            case WALK -> protocols.walk(bug);
            case SIMULATE -> protocols.simulate(bug);
            case VALIDATE -> protocols.validate(bug);
            case HISTORIES -> protocols.histories(bug);
            case JUDGE -> JudgeLayer.find(bug);
            case REPLICAS, RACES -> BuggyReplicas.find(bug, layer);
        };
    }

    /** Looks for a bug where the layer has found it before. Empty if the layer misses it now. */
    public Optional<BugFinding> confirm(KnownBug bug, BugFinding known) {
        return switch (known.layer()) {
            case JUDGE -> JudgeLayer.confirm(bug, known);
            case REPLICAS, RACES -> BuggyReplicas.confirm(bug, known);
            default -> protocols.confirm(bug, known);
        };
    }

    /**
     * Asks these layers for bugs without a recorded result, and records the results. It can be interrupted, and
     * continues where it was.
     */
    public void record(List<KnownBug> bugs, List<Layer> layers, Consumer<String> progress) throws IOException {
        Path file = home.resolve(Findings.FILE);
        Findings findings = Findings.read(file);
        List<Result> open = layers.stream()
                .flatMap(layer -> bugs.stream().map(bug -> new Result(bug, layer, Optional.empty())))
                .filter(each -> !findings.has(each.bug, each.layer) && applies(each.bug, each.layer))
                .toList();
        ParallelTasks.run(open, each -> new Result(each.bug, each.layer, find(each.bug, each.layer)), result -> {
            findings.put(result.bug.name(), result.layer, result.found);
            findings.write(file, BugCatalog.all());
            progress.accept("%s, %s: %s"
                    .formatted(
                            result.bug,
                            result.layer,
                            result.found.map(BugFinding::what).orElse("not found")));
        });
    }

    private record Result(KnownBug bug, Layer layer, Optional<BugFinding> found) {}
}
