package dev.quorate.checker.process;

import dev.quorate.checker.graph.Paths;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.GraphVisitor;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Turns the fingerprints on paths into states again. That takes a second run of TLC, which only follows these paths.
 *
 * @param predecessors the state from which each state was found first; an initial state has none
 */
record TlcPaths(TlcRun run, Map<Long, Long> predecessors) implements Paths {
    /** The fingerprints of the states on the path to a place, and that of its event. */
    record Route(List<Long> states, long event) {}

    record Job(List<Route> routes) implements GraphVisitor.Job<Report> {
        @Override
        public GraphVisitor<Report> start(SpecEvaluator spec) {
            return new Follower(routes, spec, new HashMap<>());
        }
    }

    record Report(List<List<Map<String, Value>>> paths) {}

    @Override
    public List<List<Map<String, Value>>> to(List<Place> places) {
        if (places.isEmpty()) {
            return List.of();
        }
        Job job = new Job(places.stream().map(this::route).toList());
        TlcRun.Visited<Report> visited = run.visit(job, Report.class);
        return visited.report()
                .orElseThrow(() -> new IllegalStateException("TLC does not find its own path again: "
                        + visited.result().message()))
                .paths();
    }

    private Route route(Place place) {
        Deque<Long> states = new ArrayDeque<>();
        for (Long at = place.state(); at != null; at = predecessors.get(at)) {
            states.push(at);
        }
        return new Route(List.copyOf(states), place.event());
    }

    /** Needs only the initial states of the routes from TLC's search. */
    private record Follower(List<Route> routes, SpecEvaluator spec, Map<Long, GraphState> initial)
            implements GraphVisitor<Report> {
        @Override
        public void initial(GraphState state) {
            initial.put(state.fingerprint(), state);
        }

        @Override
        public boolean isDone() {
            return routes.stream().allMatch(route -> initial.containsKey(route.states.get(0)));
        }

        @Override
        public Report report() {
            return new Report(routes.stream().map(this::follow).toList());
        }

        private List<Map<String, Value>> follow(Route route) {
            List<GraphState> path = new ArrayList<>(List.of(initial.get(route.states.get(0))));
            for (long wanted : route.states.subList(1, route.states.size())) {
                extend(path, next -> next.fingerprint() == wanted);
            }
            extend(path, next -> TlcValues.fingerprint(StepVisitor.EVENT.of(next)) == route.event);
            return path.stream().map(GraphState::values).toList();
        }

        private void extend(List<GraphState> path, Predicate<GraphState> isWanted) {
            spec.successors(path.getLast()).stream()
                    .filter(isWanted)
                    .findFirst()
                    .ifPresent(path::add);
        }
    }
}
