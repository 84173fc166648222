package dev.quorate.conformance.mapping;

import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.validation.LogSearch;
import dev.quorate.conformance.validation.SpecLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files of one run, as a mapping file explains them, and the orders in which their events may have happened. Only
 * lines whose order is still open are in memory.
 */
final class MappedLog implements SpecLog {
    private final Mapping mapping;
    private final MappedSpec spec;
    private final LineParser parser;
    private final List<Source> sources = new ArrayList<>();
    private long lines;

    MappedLog(Mapping mapping, MappedSpec spec, List<Path> files) {
        this.mapping = mapping;
        this.spec = spec;
        parser = new LineParser(mapping);
        for (Path file : files) {
            sources.add(new Source(file));
        }
    }

    @Override
    public List<GraphState> start() {
        return spec.start(LogSearch.MOST_STATES);
    }

    @Override
    public List<Path> files() {
        return sources.stream().map(source -> source.file).toList();
    }

    @Override
    public int separateFiles() {
        return sources.size();
    }

    @Override
    public List<Event> next(List<Long> taken) {
        List<MappedEvent> heads = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            int file = i;
            sources.get(i).event(taken.get(i)).ifPresent(line -> heads.add(new MappedEvent(mapping, spec, file, line)));
        }
        double earliest =
                heads.stream().mapToDouble(head -> head.line().moment()).min().orElse(0);
        heads.removeIf(head -> earliest + mapping.tolerance() < head.line().moment());
        return List.copyOf(heads);
    }

    @Override
    public void forget(List<Long> taken) {
        for (int i = 0; i < sources.size(); i++) {
            sources.get(i).forget(taken.get(i));
        }
    }

    @Override
    public int hiddenSteps() {
        return mapping.hidden().isEmpty() ? 0 : mapping.hiddenSteps();
    }

    @Override
    public List<GraphState> afterHiddenStep(GraphState state) {
        return mapping.hidden().stream()
                .flatMap(action -> spec
                        .evaluate(
                                () -> mapping.file() + ": hidden: " + action.name(),
                                () -> spec.steps(action, List.of(), name -> Optional.empty(), state, found -> {}))
                        .stream())
                .map(MappedSpec.Step::after)
                .toList();
    }

    @Override
    public long lines() {
        return lines;
    }

    @Override
    public void close() {
        sources.forEach(Source::close);
    }

    /** One file, with the events that may still be needed. */
    private final class Source {
        private final Path file;
        private final TextLines reader;
        private final List<LoggedEvent> events = new ArrayList<>();
        private long first;
        private double latest = Double.NEGATIVE_INFINITY;

        Source(Path file) {
            this.file = file;
            reader = new TextLines(file);
        }

        Optional<LoggedEvent> event(long index) {
            while (index >= first + events.size()) {
                Optional<LoggedEvent> event = read();
                if (event.isEmpty()) {
                    return event;
                }
                events.add(event.get());
            }
            return Optional.of(events.get((int) (index - first)));
        }

        private Optional<LoggedEvent> read() {
            for (Optional<TextLines.Line> line = reader.next(); line.isPresent(); line = reader.next()) {
                lines++;
                Optional<LoggedEvent> event = parser.parse(line.get());
                if (event.isPresent()) {
                    return Optional.of(inOrder(event.get()));
                }
            }
            return Optional.empty();
        }

        /** The lines of one file are in order, also if the clock has been set back. */
        private LoggedEvent inOrder(LoggedEvent event) {
            latest = Math.max(latest, event.moment());
            return new LoggedEvent(event.place(), event.text(), event.rule(), event.fields(), latest);
        }

        void forget(long taken) {
            events.subList(0, (int) (taken - first)).clear();
            first = taken;
        }

        void close() {
            reader.close();
        }
    }
}
