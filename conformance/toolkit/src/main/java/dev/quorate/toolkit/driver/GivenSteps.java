package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.Follower;
import dev.quorate.checker.engine.Follower.Visit;
import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Itf;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out the steps of a trace or a log on the code, after the spec has explained them. */
final class GivenSteps {
    private final Run.Setting setting;
    private final Moves moves;
    private final Follower follower;
    private final Path file;
    private final List<Optional<Event>> events = new ArrayList<>();
    private List<Visit> behaviour = List.of();

    /** A trace has whole states, so the code must take just its way. A log leaves the choices of the spec open. */
    private boolean isWhole;

    /** What a test names: a trace, or else a log. */
    record Source(Path file, Optional<LogLine.Format> log) {}

    /** @throws ConformanceError if the spec does not allow a step */
    GivenSteps(Run.Setting setting, SpecGraph graph, Source source) {
        this.setting = setting;
        moves = setting.moves();
        follower = new Follower(graph);
        file = source.file;
        try {
            source.log.ifPresentOrElse(this::followLog, this::followTrace);
        } catch (Follower.Rejection e) {
            setting.code().refuseMissing();
            throw new ConformanceError("\n" + e.getMessage(), null);
        }
    }

    private void followTrace() {
        isWhole = true;
        behaviour = follower.follow(Itf.read(file), file.toString());
        for (int i = 1; i < behaviour.size(); i++) {
            State from = behaviour.get(i - 1).state();
            events.add(behaviour
                    .get(i)
                    .step()
                    .flatMap(step -> moves.events(from, step).findFirst()));
        }
        setting.code().refuseMissing();
    }

    private void followLog(LogLine.Format format) {
        List<LogLine> lines = LogLine.read(file, format, moves);
        behaviour = follower.follow(
                moves.initial(), List.copyOf(lines), step -> lines.get(step - 1).place());
        for (int i = 0; i < lines.size(); i++) {
            events.add(lines.get(i)
                    .event(behaviour.get(i).state(), behaviour.get(i + 1).step()));
        }
    }

    /**
     * Calls the code.
     *
     * @throws Divergence if it does something that the spec does not allow
     */
    void check(Coverage coverage) {
        try (Run run = new Run(setting, behaviour.getFirst().state())) {
            Place place = coverage.begin(run);
            for (int i = 0; i < events.size(); i++) {
                Optional<Event> event = events.get(i).filter(run::isPossible);
                if (event.isPresent()) {
                    coverage.count(event.get(), run.step(event.get()));
                    place = coverage.moved(run, place, event.get());
                }
                if (isWhole ? !run.position().contains(behaviour.get(i + 1).state()) : !event.equals(events.get(i))) {
                    throw new BadInputException(
                            ("cannot tell whether %s follows %s: by step %d, it has gone another way that the spec allows."
                                            + " Let its methods take the choices, and its constructor the initial values")
                                    .formatted(setting.code().name(), file, i + 1));
                }
            }
            coverage.end(run);
        }
    }
}
