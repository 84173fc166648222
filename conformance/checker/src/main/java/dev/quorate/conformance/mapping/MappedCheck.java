package dev.quorate.conformance.mapping;

import dev.quorate.conformance.mapping.MappedSpec.Step;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Catalog;
import dev.quorate.conformance.model.Project;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.Routes;
import dev.quorate.conformance.tlc.TlcMessages;
import dev.quorate.conformance.validation.LogSearch;
import dev.quorate.conformance.validation.Validation;
import dev.quorate.conformance.validation.ValidationProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Checks logs with a mapping file, in a copy of TLC. */
final class MappedCheck implements Function<LogCheck.Job, LogCheck> {
    /** The number of states of a model that are searched to tell the share of them. */
    private static final int MOST_STATES = 100_000;

    @Override
    public LogCheck apply(LogCheck.Job job) {
        Mapping mapping = Mapping.read(job.mapping());
        List<ValidationProgress> logs =
                runs(mapping, job.logs()).stream().map(job.start()).toList();
        MappedSpec spec = new MappedSpec(mapping, Project.libraryInThisJvm(mapping.spec(), job.library()));
        Optional<Set<Long>> states = job.countsStates() ? Optional.of(new HashSet<>()) : Optional.empty();
        try {
            List<Validation> runs = logs.stream()
                    .map(run ->
                            run.finish(LogSearch.search(() -> new MappedLog(mapping, spec, run.files()), states, run)))
                    .toList();
            Map<String, Long> actions = new LinkedHashMap<>();
            for (String action : spec.loggedActions()) {
                actions.put(
                        action,
                        runs.stream()
                                .mapToLong(run -> run.events().getOrDefault(action, 0L))
                                .sum());
            }
            return new LogCheck(runs, actions, states.map(reached -> coverage(spec, reached)));
        } catch (BadInputException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new BadInputException(mapping.spec() + ": TLC cannot evaluate the spec: " + TlcMessages.of(e), e);
        }
    }

    /** The files of each run. */
    private static List<List<Path>> runs(Mapping mapping, List<Path> logs) {
        List<List<Path>> groups = new ArrayList<>();
        List<Path> loose = new ArrayList<>();
        for (Path log : logs) {
            if (Files.isDirectory(log)) {
                groups.add(
                        Catalog.list(log).stream().filter(Files::isRegularFile).toList());
            } else if (Files.isReadable(log)) {
                loose.add(log);
            } else {
                throw new BadInputException(log + ": there is no such file");
            }
        }
        groups.add(loose);
        groups.removeIf(List::isEmpty);
        if (groups.isEmpty()) {
            throw new BadInputException(logs.get(0) + ": there is no log in this folder");
        }
        return mapping.order().isPresent()
                ? groups
                : groups.stream().flatMap(List::stream).map(List::of).toList();
    }

    /** Compares the states that were reached with all states of the model. */
    private static LogCheck.StateCoverage coverage(MappedSpec spec, Set<Long> states) {
        try {
            return compare(spec, states);
        } catch (Routes.TooManyChoices e) {
            return new LogCheck.StateCoverage(states.size(), 0, Map.of());
        }
    }

    private static LogCheck.StateCoverage compare(MappedSpec spec, Set<Long> states) {
        Set<Long> seen = new HashSet<>();
        Set<Long> near = new HashSet<>();
        Map<String, Long> missed = new TreeMap<>();
        ArrayDeque<GraphState> todo = new ArrayDeque<>();
        for (GraphState initial : spec.initial()) {
            if (seen.add(initial.fingerprint())) {
                todo.add(initial);
            }
        }
        while (!todo.isEmpty() && seen.size() <= MOST_STATES) {
            GraphState state = todo.remove();
            boolean isReached = states.contains(state.fingerprint());
            for (Step step : spec.steps(state)) {
                if (spec.isWithinModel(state, step.after())) {
                    long fingerprint = step.after().fingerprint();
                    if (seen.add(fingerprint)) {
                        todo.add(step.after());
                    }
                    if (isReached && !states.contains(fingerprint) && near.add(fingerprint)) {
                        missed.merge(step.calls().get(step.calls().size() - 1).name(), 1L, Long::sum);
                    }
                }
            }
        }
        if (!todo.isEmpty()) {
            return new LogCheck.StateCoverage(states.size(), 0, Map.of());
        }
        return new LogCheck.StateCoverage(states.stream().filter(seen::contains).count(), seen.size(), missed);
    }
}
