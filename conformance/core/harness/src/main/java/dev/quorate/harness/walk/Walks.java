package dev.quorate.harness.walk;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.binding.Binding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A series of free walks, numbered from 1.
 *
 * @param nodes the size of each cluster; if empty, each walk draws its own
 * @param length the number of steps in each walk
 */
public record Walks(Binding<?, ?, ?> binding, long seed, OptionalInt nodes, long length) {
    /** The usual length. It is enough for about ten leaders. */
    public static final int LENGTH = 1500;

    /** Walks of the usual length, in clusters of any size. */
    public Walks(Binding<?, ?, ?> binding, long seed) {
        this(binding, seed, OptionalInt.empty(), LENGTH);
    }

    /** Takes the walk with a number. */
    public Walk<?, ?, ?> get(long number) {
        return Walk.random(binding, Fingerprint.pair(seed, number), nodes, length);
    }

    /** The number of the first walk that violates a property, up to a limit. */
    public OptionalLong firstViolation(long most) {
        return LongStream.rangeClosed(1, most)
                .filter(number -> get(number).violated().isPresent())
                .findFirst();
    }

    /**
     * Shrinks a walk that violates a property, and saves it as a scenario.
     *
     * @param spec tells whether the fault is in the spec, or only in the code
     * @param output the folder for the scenario
     */
    public Failure explain(long number, Optional<WalkSpec> spec, Path output) {
        Walk<?, ?, ?> walk = get(number);
        Walk<?, ?, ?> shrunk = walk.shrunk();
        Failure failure = shrunk.failure()
                .when("step %,d of run %,d; %,d steps are enough"
                        .formatted(
                                walk.choices().size(), number, shrunk.choices().size()));
        spec.ifPresent(own -> failure.because(opinion(own.follow(shrunk))));
        return save(failure, number, shrunk, output);
    }

    private static List<String> opinion(WalkSpec.Answer answer) {
        if (!answer.violated().isEmpty()) {
            return List.of("the spec has the same fault: it violates " + String.join(", ", answer.violated()));
        }
        return answer.problem()
                .map(problem -> Stream.concat(
                                Stream.of("the spec cannot follow these steps:"), problem.lines().stream())
                        .toList())
                .orElse(List.of(
                        "only the Java code fails: the spec has no violation in the steps that the code completes"));
    }

    /** Saves a walk as a scenario, and adds to its failure how to repeat and to play it. */
    public Failure save(Failure failure, long number, Walk<?, ?, ?> walk, Path output) {
        Path file = output.resolve("%s-walk-%s-%s.txt".formatted(binding.spec(), seed, number));
        AtomicFile.write(file, walk.scenario());
        return failure.repeat("quorate simulate %s --walk --seed %s --run %s%s%s"
                        .formatted(
                                binding.spec(),
                                seed,
                                number,
                                nodes.isPresent() ? " --nodes " + nodes.getAsInt() : "",
                                length == LENGTH ? "" : " --run-steps " + length))
                .trace(file, "quorate show");
    }
}
