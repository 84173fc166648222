package dev.quorate.harness.evaluation;

import dev.quorate.checker.tlc.SourceLine;
import dev.quorate.checker.verdict.Failure;
import java.util.List;
import java.util.stream.Collectors;

/** An expression of a spec has no value. */
public final class SpecError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final transient List<SourceLine> places;

    SpecError(String reason, List<SourceLine> places) {
        super(places.stream().limit(1).map(place -> place + ": ").collect(Collectors.joining()) + reason);
        this.reason = reason;
        this.places = places;
    }

    /** Adds the place and the reason to a report. */
    public Failure describe(Failure report) {
        places.forEach(place -> report.at(place.toString(), place.text()));
        return report.quote(reason);
    }
}
