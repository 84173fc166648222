package dev.quorate.suite.bugs;

import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.trace.Traces;
import dev.quorate.harness.transition.StepChecker;
import dev.quorate.suite.bugs.BugSource.AddedLayer;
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
        return layer instanceof AddedLayer added
                ? added.applies(bug)
                : StepChecker.bindingOf(bug.family().spec()).isPresent() && protocols.applies(bug, (CoreLayer) layer);
    }

    /** The finding of a layer that applies; empty if it misses the bug. */
    private Optional<BugFinding> find(KnownBug bug, Layer layer) {
        if (layer instanceof AddedLayer added) {
            return added.find(bug);
        }
        return switch ((CoreLayer) layer) {
            case MODEL_CHECK -> protocols.modelCheck(bug);
            case REPLAY -> protocols.replay(bug);
            case CONFORM -> protocols.conform(bug);
            case WALK -> protocols.walk(bug);
            case SIMULATE -> protocols.simulate(bug);
            case VALIDATE -> protocols.validate(bug);
            case HISTORIES -> protocols.histories(bug);
        };
    }

    /** Looks for a bug where the layer has found it before. Empty if the layer misses it now. */
    public Optional<BugFinding> confirm(KnownBug bug, BugFinding known) {
        return known.layer() instanceof AddedLayer added ? added.confirm(bug, known) : protocols.confirm(bug, known);
    }

    /**
     * Asks these layers for bugs without a recorded result, and records the results. It can be interrupted, and
     * continues where it was.
     */
    public void record(List<KnownBug> bugs, List<Layer> layers, Consumer<String> progress) throws IOException {

        Findings findings = Findings.read(home);
        List<Result> open = layers.stream()
                .flatMap(layer -> bugs.stream().map(bug -> new Result(bug, layer, Optional.empty())))
                .filter(each -> !findings.has(each.bug, each.layer) && applies(each.bug, each.layer))
                .toList();
        ParallelTasks.run(open, each -> new Result(each.bug, each.layer, find(each.bug, each.layer)), result -> {
            findings.put(result.bug.name(), result.layer, result.found);
            findings.write(home, BugCatalog.recording(result.bug, result.layer));
            progress.accept("%s, %s: %s"
                    .formatted(
                            result.bug,
                            result.layer,
                            result.found.map(BugFinding::what).orElse("not found")));
        });
    }

    private record Result(KnownBug bug, Layer layer, Optional<BugFinding> found) {}
}
