package dev.quorate.spark;

import dev.quorate.checker.compiler.search.BlockEngine;
import dev.quorate.checker.compiler.search.BlockEngine.Cause;
import dev.quorate.checker.compiler.search.BlockEngine.Ending;
import dev.quorate.checker.compiler.search.BlockEngine.Source;
import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Violation;
import dev.quorate.checker.value.Value;
import dev.quorate.spark.Level.Piece;
import dev.quorate.spark.Level.Run;
import dev.quorate.spark.LevelJob.Expanded;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;

/** The driver of a search. It starts a {@link LevelJob} for each level, and holds only counts and the names of files. */
final class SparkSearch {
    /** Spark's property for the largest number of states in a task. */
    static final String MOST = "spark.quorate.statesPerTask";

    /** The time of a level with fewer candidates is Spark's own, and says nothing about the time that is left. */
    private static final int TELLING = 10_000;

    private final SparkConnection spark;
    private final ModelChecker task;
    private final Checkpoints files;
    private final int most;
    private final long start = System.nanoTime();

    private Source source;
    private Broadcast<LevelJob.Shared> shared;

    /** The last level that is complete; null before the first. */
    private Level level;

    /** The states per second in the last level. */
    private long rate;

    /** Says where this driver began. */
    private String resumed = "";

    SparkSearch(SparkConnection spark, ModelChecker task, String checkpoints) {
        this.spark = spark;
        this.task = task;
        String limit = spark.context.getConf().get(MOST, "131072");
        if (!limit.matches("[1-9]\\d{0,6}")) {
            throw new BadInputException(MOST + "=" + limit + ": expected a number from 1 to 9999999");
        }
        most = Integer.parseInt(limit);
        try {
            URI all = checkpoints.matches("[a-zA-Z][\\w+.-]+:/.*")
                    ? new Path(checkpoints).toUri()
                    : new File(checkpoints).toURI();
            Path own = new Path(new Path(all), task.model().id().replaceAll("[^\\w.-]", "-"));
            files = new Checkpoints(own.toUri(), spark.context.hadoopConfiguration());
        } catch (IOException | RuntimeException e) {
            throw new BadInputException("--checkpoints " + checkpoints + ": " + SparkConnection.firstLine(e), e);
        }
    }

    Searched run(boolean isFresh) {
        try {
            if (!task.tlc().properties().isEmpty()) {
                throw new BlockEngine.Refusal("it has properties, and only TLA+ text is sent");
            }
            source = Source.of(task.model(), task.library());
            // A model that the engine refuses needs no folder.
            Engines.use(source, BlockEngine::signature);
            open(isFresh);
            TlcResult result = search();
            files.remove();
            return answer(result, "searched on Spark" + resumed);
        } catch (BlockEngine.Refusal e) {
            return new Searched(Optional.empty(), e.getMessage());
        } catch (TimeLimit.Over e) {
            return undecided(TimeLimit.message(task.tlc().timeout()));
        } catch (OutOfMemoryError e) {
            return undecided(
                    "memory ran out (--memory or spark.executor.memory gives more, %s needs less)".formatted(MOST));
        } catch (IOException | UncheckedIOException e) {
            return undecided(
                    Thread.currentThread().isInterrupted()
                            ? TimeLimit.message(task.tlc().timeout())
                            : e.getMessage());
        } finally {
            Engines.close();
        }
    }

    /** Continues from the checkpoint, if there is one. */
    private void open(boolean isFresh) throws IOException {
        Optional<Level> latest = isFresh ? Optional.empty() : files.latest();
        if (latest.isPresent() && !isOwn(latest.get())) {
            throw files.foreign();
        }
        try {
            files.claim();
        } catch (IOException e) {
            throw new BadInputException("cannot write to " + files + ": " + e.getMessage(), e);
        }
        if (latest.isPresent()) {
            level = latest.get();
            resumed = String.format(
                    Locale.ROOT, ", continued after level %d with %,d states", level.number(), level.distinct());
        }
    }

    private boolean isOwn(Level found) throws IOException {
        return found.model().equals(hash()) && found.signature() == Engines.use(source, BlockEngine::signature);
    }

    private String hash() throws IOException {
        return SparkConnection.version() + "-" + UUID.nameUUIDFromBytes(Mappers.JSON.writeValueAsBytes(source));
    }

    private TlcResult search() throws IOException {
        SerializableConfiguration hadoop = new SerializableConfiguration(spark.context.hadoopConfiguration());
        // Otherwise a task would go on after the time limit, and keep its core from the next model.
        spark.context.setInterruptOnCancel(true);
        shared = spark.whileRunning(
                () -> spark.context.broadcast(new LevelJob.Shared(source, files.folder.toUri(), hadoop, most)));
        try {
            if (level == null) {
                begin();
            }
            Optional<TlcResult> result = Optional.empty();
            while (result.isEmpty()) {
                result = level.candidates() == 0 ? Optional.of(verified()) : step();
            }
            return result.get();
        } catch (BlockEngine.Refusal e) {
            files.remove();
            throw e;
        }
    }

    private void begin() throws IOException {
        files.clear();
        String model = hash();
        commit(Engines.use(source, engine -> {
            List<Piece> pieces = new ArrayList<>();
            List<String> printed = engine.begin(most, chunk -> pieces.add(files.write(0, chunk)));
            return new Level(model, engine.signature(), 0, 0, List.of(), pieces, List.of(), printed);
        }));
    }

    private void commit(Level next) throws IOException {
        files.commit(next, level == null ? Stream.empty() : level.passing());
        level = next;
    }

    /** Searches one level. Returns the result if a candidate has ended the search. */
    private Optional<TlcResult> step() throws IOException {
        TimeLimit.check();
        if (level.distinct() > task.options().mostStates()) {
            throw new IOException("there are too many states");
        }
        task.options().progress().accept(progress());
        Duration before = time();
        List<Expanded> blocks;
        try {
            blocks = spark.collect(
                    () -> LevelJob.of(shared, most, level, spark.cores()).plan(spark.context, level),
                    why -> task.options().progress().accept(progress() + why));
        } finally {
            // If another driver has taken over the folder, report that, and not the failure that it has caused.
            files.requireClaim();
        }
        long states = 0;
        for (Expanded block : blocks) {
            if (block.stop() instanceof Error error) {
                throw error;
            } else if (block.stop() instanceof RuntimeException stop) {
                throw stop;
            }
            states += block.states();
            if (block.ending() != null) {
                return Optional.of(ended(block.ending(), states));
            }
        }
        commit(next(blocks, states));
        rate = states * 1000 / Math.max(1, time().minus(before).toMillis());
        return Optional.empty();
    }

    private Level next(List<Expanded> blocks, long states) {
        List<Run> seen = new ArrayList<>(level.seen().subList(0, LevelJob.kept(level)));
        List<Stored> parts = blocks.get(0).seen();
        seen.add(new Run(parts.stream().mapToLong(Owner::statesIn).sum(), parts));
        List<Long> sizes = new ArrayList<>(level.sizes());
        sizes.add(states);
        Level next = new Level(
                level.model(),
                level.signature(),
                level.number() + 1,
                level.generatedBefore(level.pieces().size()),
                sizes.subList(Math.max(0, sizes.size() - Forecast.LEVELS), sizes.size()),
                blocks.stream().flatMap(block -> block.pieces().stream()).toList(),
                seen,
                level.printed());
        if (next.distinct() != level.distinct() + states) {
            throw new EngineError("In level %d, the owners have %,d new states, but %,d were expanded."
                    .formatted(next.number(), next.distinct() - level.distinct(), states));
        }
        return next;
    }

    private TlcResult verified() {
        boolean isLastEmpty = level.number() > 0 && level.sizes().getLast() == 0;
        long generated = level.generatedBefore(level.pieces().size());
        int depth = level.number() - (isLastEmpty ? 1 : 0);
        return TlcResult.of(task.model(), Optional.empty(), generated, level.distinct(), depth, time());
    }

    /**
     * The result of a search that a candidate has ended.
     *
     * @param winners the number of new states in its level, up to the candidate itself
     */
    private TlcResult ended(Ending ending, long winners) throws IOException {
        if (ending.cause() == Cause.FAILURE) {
            throw new BlockEngine.Refusal(ending.what());
        }
        long[] print = printAt(level, ending.position());
        long states = print[0] == 0 ? winners - 1 : winners;
        long generated = level.generatedBefore(level.pieceAt(ending.position())) + ending.generated();
        Deque<Long> path = new ArrayDeque<>();
        for (int number = level.number() - 1; number >= 0; number--) {
            print = printAt(files.level(number), print[2]);
            path.push(print[0]);
        }
        List<Map<String, Value>> trace = Engines.use(source, engine -> engine.trace(List.copyOf(path), ending));
        Violation violation =
                new Violation(ending.what(), trace, OptionalInt.empty(), ending.cause() == Cause.INVARIANT);
        int depth = level.number() + (states > 0 ? 1 : 0);
        return TlcResult.of(task.model(), Optional.of(violation), generated, level.distinct() + states, depth, time());
    }

    /** The two halves of a candidate's fingerprint, and the position of the state before it. */
    private long[] printAt(Level of, long position) throws IOException {
        int piece = of.pieceAt(position);
        int at = BlockEngine.PRINT * (int) (position - of.starts()[piece]);
        return Arrays.copyOfRange(files.longs(of.pieces().get(piece).prints()), at, at + BlockEngine.PRINT);
    }

    private String progress() {
        long distinct = level.distinct();
        long expected = task.model().expectation().distinct().orElse(0);
        OptionalLong left =
                expected > distinct ? OptionalLong.of(expected - distinct) : Forecast.statesLeft(level.sizes());
        String estimate = left.isEmpty()
                ? "no estimate yet"
                : String.format(Locale.ROOT, "about %,d in all", distinct + left.getAsLong());
        if (left.isPresent() && rate > 0 && level.candidates() >= TELLING) {
            estimate += ", " + words(left.getAsLong() / rate) + " left";
        }
        return String.format(
                Locale.ROOT, "level %d, %,d states, %,d a second; %s", level.number() + 1, distinct, rate, estimate);
    }

    private static String words(long seconds) {
        Duration time = Duration.ofSeconds(seconds);
        return time.toHours() > 1
                ? time.toHours() + " h"
                : time.toMinutes() > 1 ? time.toMinutes() + " min" : seconds + " s";
    }

    private Searched undecided(String why) {
        long distinct = level == null ? 0 : level.distinct();
        String message = String.format(Locale.ROOT, "%s, after %,d distinct states", why, distinct);
        return answer(
                TlcResult.undecided(message, distinct, time()),
                level == null ? "" : "the same command continues from the checkpoint in " + files);
    }

    private Searched answer(TlcResult result, String note) {
        return new Searched(Optional.of(result.withPrinted(level == null ? List.of() : level.printed())), note);
    }

    private Duration time() {
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
