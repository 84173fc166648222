package dev.quorate.checker.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Caches successful checks. A check runs again only after a relevant file has changed: the model, a module that it
 * uses, its committed trace, or a class that takes part in the check. This class counts, too, because it defines the format
 * of the stored results. Failures are never cached.
 */
public final class ResultCache {
    /** Its place in the output folder. */
    public static final String FOLDER = "checked";

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    private final Path folder;
    private final boolean isUsed;
    private final boolean isBundledTlc;

    private final List<Path> jars;

    /** Who searches, and with which properties. Several workers need not find the shortest counterexample, so less is compared. */
    private final String search;

    private final ContentHash hash;

    /**
     * A cache.
     *
     * @param folder where results are stored
     * @param isUsed whether cached results may be returned; new results are always stored
     * @param checks the checks whose results are stored. Those of another TLC do not count.
     */
    public ResultCache(Path folder, boolean isUsed, Checks checks) {
        this.folder = folder;
        this.isUsed = isUsed;
        isBundledTlc = checks.usesBundledTlc();

        jars = Stream.concat(
                        checks.tlc().jars().stream().limit(1),
                        checks.library().stream().filter(Files::isRegularFile))
                .toList();
        search = checks.engine() + " " + checks.tlc().workers().orElse(1) + " "
                + Mappers.JSON.valueToTree(checks.tlc().properties());
        hash = new ContentHash(checks.library());
    }

    /**
     * The result for a model, from the cache or from running the check.
     *
     * @param variant tells different checks of one model apart
     * @param code the classes that run the check; those that they use count, too
     * @param files what the check reads beside the model and its modules
     */
    public ModelOutcome of(
            Model model, String variant, List<Class<?>> code, List<Path> files, Supplier<ModelOutcome> check) {
        ContentHash.Growing content = hash.add(variant).addClasses(ResultCache.class);
        code.forEach(content::addClasses);
        return of(model, variant, content, files, check);
    }

    /** The same for a user's own model. It hashes Quorate's whole jars, which is faster than following classes. */
    public ModelOutcome ofPlain(Model model, Class<?> judge, Supplier<ModelOutcome> check) {
        // Another TLC may find modules and code that we do not know of.
        return isBundledTlc
                ? of(model, "", hash.add("").addJarOf(judge).addJarOf(ResultCache.class), List.of(), check)
                : check.get();
    }

    private ModelOutcome of(
            Model model, String variant, ContentHash.Growing code, List<Path> files, Supplier<ModelOutcome> check) {
        ContentHash.Growing content =
                hashOf(model, code.value() + " " + search).add(jars).add(files);
        String key = content.value();
        Path file =
                folder.resolve(model.spec()).resolve(model.name() + (variant.isEmpty() ? "" : "." + variant) + ".json");
        return read(file, key).map(found -> outcome(model, found)).orElseGet(() -> {
            ModelOutcome outcome = check.get();
            // If somebody has edited a file during the check, the result may not belong to the key.
            if (outcome.status() == Status.OK
                    && outcome.result().verdict() != Verdict.TESTED
                    && outcome.result().details().unchecked().isEmpty()
                    && content.isCurrent()) {
                write(file, key, node(outcome));
            }
            return outcome;
        });
    }

    /** The file may have changed since the model was read from it, so what was read counts, too. */
    private ContentHash.Growing hashOf(Model model, String checker) {
        Expectation expected = model.expectation();
        Model.Configuration read = model.configuration();
        List<?> settings = List.of(
                expected.toString(),
                expected.distinct(),
                expected.length(),
                expected.depth(),
                expected.unreached(),
                model.conformable(),
                new TreeMap<>(read.constants()),
                read.symmetric(),
                read.properties(),
                read.invariants(),
                read.constraints(),
                read.mergesStates(),
                read.derived());
        // The other entries of a file of faults do not matter.
        List<Path> file = read.derived().isPresent() ? List.of() : List.of(model.file());
        return hash.add(checker + settings).add(file).addModules(model.module());
    }

    /** The results of successful checks other than the search of a model. */
    public final class Stored {
        private final Path file;
        private final ContentHash.Growing content;
        private final String key;

        private Stored(String spec, String name, ContentHash.Growing content, Class<?>... code) {
            file = folder.resolve(spec).resolve(name + ".json");
            this.content = content;
            List.of(code).forEach(content::addClasses);
            key = content.addClasses(ResultCache.class).value();
        }

        /** The results, with the date of the check; empty if something has changed since. */
        public Optional<List<Result>> results() {
            return read(file, key)
                    .map(found -> Stream.of(Mappers.JSON.convertValue(found.path("results"), Result[].class))
                            .map(result -> result.with(
                                    Result.UNCHANGED_SINCE, found.path("date").asText()))
                            .toList());
        }

        /** The results, or else those of a new check. */
        public List<Result> orElse(Supplier<List<Result>> check) {
            return results().orElseGet(() -> {
                List<Result> found = check.get();
                store(found);
                return found;
            });
        }

        /** Stores results, unless one of them has not passed. */
        public void store(List<Result> results) {
            if (results.stream().allMatch(Result::passed) && content.isCurrent()) {
                write(file, key, Mappers.JSON.createObjectNode().set("results", Mappers.JSON.valueToTree(results)));
            }
        }
    }

    /** The result of simulating a spec's code for this many steps, and validating its log, by these classes. */
    public Stored simulation(String spec, long steps, Class<?>... code) {
        return new Stored(
                spec, "simulation", hash.addTraceModules("steps " + steps).add(jars), code);
    }

    /** The results of replaying these traces, by these classes. */
    public Stored replays(String spec, List<Path> traces, Class<?>... code) {
        return new Stored(spec, "traces", hash.add(traces.toString()).add(traces), code);
    }

    /** The result of the proof that belongs to a model, by this class and this solver. */
    public Stored proof(Model model, Class<?> prover, String solver) {
        return new Stored(model.spec(), model.name() + ".smt", hashOf(model, solver), prover);
    }

    private Optional<JsonNode> read(Path file, String key) {
        if (!isUsed || !Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonNode found = Mappers.JSON.readTree(file.toFile());
            return Optional.of(found).filter(node -> node.path("key").asText().equals(key));
        } catch (IOException e) {
            // Treat an unreadable file like a missing one: run the check again.
            return Optional.empty();
        }
    }

    private static void write(Path file, String key, ObjectNode result) {
        result.put("key", key);
        result.put("date", DATE.format(LocalDateTime.now(ZoneId.systemDefault())));
        AtomicFile.write(file, result.toString());
    }

    private static ObjectNode node(ModelOutcome outcome) {
        ObjectNode node = Mappers.JSON.createObjectNode();
        node.put("generated", outcome.result().generated());
        node.put("distinct", outcome.result().distinct());
        node.put("depth", outcome.result().depth());
        node.put("millis", outcome.result().time().toMillis());
        outcome.report().ifPresent(report -> node.set("conformance", Mappers.JSON.valueToTree(report)));
        outcome.problems().forEach(node.putArray("notes")::add);
        outcome.result().details().printed().forEach(node.putArray("printed")::add);
        outcome.result().details().neverFired().ifPresent(names -> names.forEach(node.putArray("neverFired")::add));
        outcome.byTlc().ifPresent(why -> node.put("byTlc", why));
        return node;
    }

    private static ModelOutcome outcome(Model model, JsonNode found) {
        Optional<String> property = model.expectation().violates();
        TlcResult result = new TlcResult(
                property.isPresent() ? Verdict.VIOLATED : Verdict.VERIFIED,
                0,
                property,
                "",
                found.path("generated").asLong(),
                found.path("distinct").asLong(),
                found.path("depth").asInt(),
                Duration.ofMillis(found.path("millis").asLong()),
                List.of(),
                OptionalInt.empty());
        if (found.has("neverFired")) {
            result = result.withNeverFired(
                    found.get("neverFired").valueStream().map(JsonNode::asText).toList());
        }
        Optional<Object> report = Optional.ofNullable(found.get("conformance"));
        Optional<String> byTlc = Optional.ofNullable(found.get("byTlc")).map(JsonNode::asText);
        List<String> printed = new ArrayList<>();
        found.path("printed").forEach(line -> printed.add(line.asText()));
        List<String> notes =
                found.path("notes").valueStream().map(JsonNode::asText).toList();
        return new ModelOutcome(model, result.withPrinted(printed), report, notes, Status.OK, byTlc)
                .checkedOn(found.path("date").asText());
    }
}
