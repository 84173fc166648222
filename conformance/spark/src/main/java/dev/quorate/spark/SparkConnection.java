package dev.quorate.spark;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TimeLimit;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.spark.SparkBuildInfo;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerExecutorRemoved;
import org.apache.spark.scheduler.SparkListenerTaskEnd;

/** A connection to Spark. */
final class SparkConnection implements AutoCloseable {
    /** How long a job waits for a cluster that has no executor. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final int CONNECT_MILLIS = 5_000;

    /** A job fails once this many executors have died while no task has ended. Spark would start new ones for ever. */
    private static final int MOST_DEATHS = 20;

    final JavaSparkContext context;
    private final Deaths deaths = new Deaths();

    /** The message for a Spark that has stopped. It stops itself if the master cannot read its messages. */
    private final String stopped;

    /** Counts the executors that have died since a task has last succeeded. */
    private static final class Deaths extends SparkListener {
        final AtomicInteger count = new AtomicInteger();
        volatile String reason = "";

        @Override
        public void onExecutorRemoved(SparkListenerExecutorRemoved event) {
            reason = event.reason().lines().findFirst().orElse("");
            count.incrementAndGet();
        }

        @Override
        public void onTaskEnd(SparkListenerTaskEnd event) {
            if (event.taskInfo().successful()) {
                count.set(0);
            }
        }
    }

    SparkConnection(String master, Map<String, String> settings) {
        SparkConf conf = new SparkConf()
                .setMaster(master)
                .setIfMissing("spark.app.name", "quorate")
                .setIfMissing("spark.ui.enabled", "false")
                // Fingerprints are random bits.
                .setIfMissing("spark.shuffle.compress", "false")
                .setIfMissing("spark.locality.wait", "0");
        if (master.startsWith("local")) {
            conf.setIfMissing("spark.driver.host", "127.0.0.1").setIfMissing("spark.master.rest.enabled", "false");
        }
        if (master.matches("local(\\[.*)?")) {
            // Otherwise other users of this machine could connect, and run code as this one.
            conf.setIfMissing("spark.authenticate", "true");
        } else {
            // The launcher's own Spark lacks the libraries that our jar has, so it needs the jar to start.
            String jars = master.startsWith("local-cluster") ? "spark.executor.extraClassPath" : "spark.jars";
            ownJar().ifPresent(jar -> conf.setIfMissing(jars, jar));
            conf.setIfMissing("spark.executor.defaultJavaOptions", executorOptions());
        }
        settings.forEach(conf::set);
        requireReachable(master);
        String guess =
                " (the master is gone, or has another version than %s)".formatted(SparkBuildInfo.spark_version());
        stopped = "Spark has stopped" + (master.startsWith("spark:") ? guess : "");
        try {
            context = new JavaSparkContext(conf);
            context.sc().addSparkListener(deaths);
        } catch (Exception e) { // Scala throws checked exceptions without declaring them.
            String why = firstLine(e).contains("stopped") ? stopped : "Spark does not start: " + firstLine(e);
            throw new BadInputException("--spark " + master + ": " + why, e);
        }
    }

    /** The options for the compiler that {@code checks.jvm} has given this JVM. No task minds a pause. */
    private static String executorOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("-XX:\\w*(Trap|Inline|Unroll|Tier4|Metaspace)\\w*=\\w+"))
                .collect(Collectors.joining(" ", "-XX:+UseParallelGC ", ""));
    }

    /** The jar with all of Quorate; empty if the classes are in folders. */
    static Optional<String> ownJar() {
        return Optional.<String>ofNullable(
                        SparkContext.jarOfClass(SparkConnection.class).getOrElse(() -> null))
                .map(escaped -> Path.of(URI.create("file:" + escaped)).toString());
    }

    /** Changes with the code of the search, because a checkpoint from before a repair may lack states. */
    static String version() throws IOException {
        if (ownJar().isEmpty()) {
            return "classes";
        }
        try (ZipFile jar = new ZipFile(ownJar().get())) {
            return Long.toHexString(jar.stream()
                    .filter(entry -> entry.getName().matches("(dev/quorate/(spark|checker)|tlc2|tla2sany)/.*"))
                    .mapToLong(ZipEntry::getCrc)
                    .sum());
        }
    }

    /** Spark would try for a minute, and then say only that it was stopped. */
    private static void requireReachable(String master) {
        if (master.matches("spark://[\\w.-]+:\\d+")) {
            try (Socket socket = new Socket()) {
                URI address = URI.create(master);
                socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), CONNECT_MILLIS);
            } catch (IOException | IllegalArgumentException e) {
                throw new BadInputException(
                        "--spark " + master + ": cannot connect to the master: " + e.getMessage(), e);
            }
        }
    }

    /**
     * Searches a model, from its last checkpoint on.
     *
     * @param checkpoints a path or a URI. Each model has a folder in it.
     * @param isFresh whether to discard an earlier checkpoint
     */
    Searched search(ModelChecker task, String checkpoints, boolean isFresh) {
        return new SparkSearch(this, task, checkpoints).run(isFresh);
    }

    /** The number of tasks that can run at once. */
    int cores() {
        return whileRunning(context::defaultParallelism);
    }

    /**
     * Calls Spark, which may stop at any time, for example if it has lost its master.
     *
     * @throws UncheckedIOException if it has stopped
     */
    <T> T whileRunning(Supplier<T> call) {
        try {
            return call.get();
        } catch (IllegalStateException e) {
            throw context.sc().isStopped() ? failure(stopped, e) : e;
        }
    }

    /**
     * Runs a job.
     *
     * @param waiting is told each second why the job takes long, if a reason is known
     * @throws UncheckedIOException if it fails, although Spark has repeated its tasks
     */
    <T> List<T> collect(Supplier<JavaRDD<T>> results, Consumer<String> waiting) {
        Future<List<T>> job = whileRunning(() -> results.get().collectAsync());
        try {
            for (long idle = 0; idle < PATIENCE.toSeconds(); idle = hasExecutors() ? 0 : idle + 1) {
                try {
                    return job.get(1, TimeUnit.SECONDS);
                } catch (TimeoutException e) {
                    if (!hasExecutors() && deaths.count.get() >= MOST_DEATHS) {
                        throw failure("the executors keep dying (%s; their logs say more)".formatted(deaths.reason), e);
                    }
                    waiting.accept(hasExecutors() ? "" : "; waiting for an executor");
                }
            }
            throw failure("the cluster has given no executor for %d minutes".formatted(PATIENCE.toMinutes()), null);
        } catch (ExecutionException e) {
            boolean isStopped = context.sc().isStopped();
            throw failure(isStopped ? stopped : "a job of Spark has failed: " + firstLine(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            TimeLimit.check();
            throw new AssertionError(e);
        } finally {
            job.cancel(true);
        }
    }

    /** Spark's list of executors includes the driver. */
    private boolean hasExecutors() {
        return context.isLocal() || context.sc().statusTracker().getExecutorInfos().length > 1;
    }

    private static UncheckedIOException failure(String message, Exception cause) {
        return new UncheckedIOException(message, new IOException(cause));
    }

    /** Spark's messages contain whole stack traces. The innermost one says what has happened. */
    static String firstLine(Throwable thrown) {
        Throwable inner = thrown;
        while (inner.getCause() != null
                && inner.getCause().getMessage() != null
                && !(inner instanceof UncheckedIOException)) {
            inner = inner.getCause();
        }
        return String.valueOf(inner.getMessage()).lines().findFirst().orElse("");
    }

    @Override
    public void close() {
        // Spark's threads print a stack trace for each message that arrives too late.
        PrintStream errors = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        try {
            context.close();
        } finally {
            System.setErr(errors);
        }
    }
}
