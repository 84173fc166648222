package dev.quorate.conformance.transition;

import dev.quorate.conformance.binding.Binding;
import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.model.ModelFile;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.GraphVisitor;
import dev.quorate.conformance.tlc.Reports;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.transition.LocalStep.Global;
import dev.quorate.conformance.transition.ShortestPaths.Edge;
import dev.quorate.conformance.transition.ShortestPaths.Found;
import dev.quorate.conformance.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds a shortest path to each local transition that executes a new branch of the code. It runs inside TLC's process,
 * with one worker.
 */
final class BranchFinder implements GraphVisitor {
    private final Code<?, ?, ?> code;
    private final Map<String, Value> constants;
    private final BranchCoverage coverage;
    private final Path report;
    private final ShortestPaths paths;

    private final BitSet reached = new BitSet();
    private final Set<Long> seen = new HashSet<>();
    private final List<Hit> hits = new ArrayList<>();

    /** The events without a message so far. */
    private final Set<Map<String, Value>> events = new LinkedHashSet<>();

    /** The states of nodes in which these events were tried. */
    private final Set<Long> settled = new HashSet<>();

    /** An edge after which a new branch was executed, and a sentence that describes the step. */
    private record Hit(String sentence, Edge edge) {}

    private BranchFinder(Model model, Path report, Successors graph) {
        code = Conformance.codeOf(model);
        constants = model.configuration().constants();
        coverage = new BranchCoverage(Binding.of(model.spec()).orElseThrow(), constants);
        this.report = report;
        paths = new ShortestPaths(graph);
    }

    /** Creates the finder in TLC's process. The job is the file of the model. */
    public static final class Factory implements GraphVisitor.Factory {
        @Override
        public GraphVisitor create(String job, Path report, Successors graph) {
            return new BranchFinder(ModelFile.read(Path.of(job)), report, graph);
        }
    }

    @Override
    public void initial(GraphState state) {
        paths.initial(state);
    }

    @Override
    public void edge(GraphState from, GraphState to) {
        Edge edge = paths.edge(from, to);
        Object event = LocalStep.EVENT.of(to);
        Object node = TlcValues.field(event, "node");
        if (node == null) {
            return;
        }
        Global before = edge.before();
        int acting = before.indexOf(node);
        if (seen.add(LocalStep.key(before.nodeFingerprints[acting], TlcValues.fingerprint(event)))) {
            Value happening = TlcValues.toValue(event);
            execute(TlcValues.toValue(before.nodes[acting]), happening, edge);
            Map<String, Value> fields = ((Value.Rec) happening).fields();
            if (!fields.containsKey("message")) {
                events.add(fields);
            }
            lookForRefusals(node, Global.of(to), acting, edge);
        }
    }

    private void execute(Value state, Value event, Edge edge) {
        BitSet added = coverage.step(constants, state, event);
        added.andNot(reached);
        if (!added.isEmpty()) {
            reached.or(added);
            hits.add(new Hit(Sentences.of(code, state, event), edge));
        }
    }

    /** Also looks for branches that handle events which the spec does not enable in the node's new state. */
    private void lookForRefusals(Object node, Global after, int acting, Edge edge) {
        if (!settled.add(LocalStep.key(TlcValues.fingerprint(node), after.nodeFingerprints[acting]))) {
            return;
        }
        Value state = TlcValues.toValue(after.nodes[acting]);
        for (Map<String, Value> fields : events) {
            Map<String, Value> there = new TreeMap<>(fields);
            there.put("node", TlcValues.toValue(node));
            Value event = Value.record(there);
            Code.Outcome outcome = code.step(state, event);
            // If the code does something, the graph has an edge for it. A path that ends here would not show that.
            if (outcome.after().equals(state) && outcome.messages().isEmpty()) {
                execute(state, event, edge);
            }
        }
    }

    @Override
    public void finish(boolean complete) {
        Reports.write(
                new ShortestPaths.Report(hits.stream()
                        .map(hit -> Found.of(hit.sentence, paths.with(hit.edge)))
                        .toList()),
                report);
    }
}
