package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.BlockEngine;
import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.isolated.Specs;
import dev.quorate.checker.isolated.TlcNames;
import dev.quorate.checker.isolated.engine.Relayout.Fact;
import dev.quorate.checker.isolated.engine.Relayout.Trait;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcLoader;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tlc2.tool.impl.EngineMode;
import tlc2.tool.impl.Tool;

/** The {@link BlockEngine}. The threads of a process share what it has evaluated, as the workers of one search do. */
final class BlockSearch implements BlockEngine {
    private static final int WORKERS = Runtime.getRuntime().availableProcessors();

    private final TlcLoader copy;
    private final EngineOutput output = new EngineOutput();
    private final Semaphore workers = new Semaphore(WORKERS);
    private final LoadedModel model;

    /** The number of TLC's names and strings before the search. */
    private final int names;

    /** Null until it is needed. */
    private Memory memory;

    /** The entry point in a copy of TLC. */
    static final class Opener implements BlockEngine.Opener {
        @Override
        public BlockEngine open(Source source, TlcLoader copy) {
            return new BlockSearch(source, copy);
        }
    }

    /** The tables and memos of one layout. They can be dropped at any time. */
    private final class Memory {
        private final Set<String> facts;
        private final Layout layout;
        private final Expressions expressions;
        private final StateCodec codec;
        private final Expander.Graph graph;
        private final Deque<BlockWorker> idle = new ArrayDeque<>();
        private int created;

        Memory(Set<String> facts) {
            this.facts = facts;
            layout = model.layout(facts.stream().map(BlockSearch::fact).collect(Collectors.toSet()), false);
            expressions = new Expressions(model.tool(), layout);
            codec = new StateCodec(layout);
            Worker first = newWorker();
            Relation relation = new Relation(first, List.of(model.tool().getActions()), null);
            graph = new Expander.Graph(relation, Rules.of(first), false, null, null);
            idle.push(new BlockWorker(first, graph, codec));
        }

        private Worker newWorker() {
            SelfCheck selfCheck = new SelfCheck(model.tool(), layout, SelfCheck.SAMPLES, System.nanoTime());
            return new Worker(expressions, selfCheck, created++, WORKERS);
        }

        synchronized BlockWorker take() {
            return idle.isEmpty() ? new BlockWorker(newWorker(), graph, codec) : idle.pop();
        }

        synchronized void giveBack(BlockWorker worker) {
            idle.push(worker);
        }
    }

    private BlockSearch(Source source, TlcLoader copy) {
        this.copy = copy;
        output.begin();
        try {
            model = inEngineMode(() -> LoadedModel.of(() -> read(source), true, output));
            if (!model.tool().livenessIsTrue()) {
                throw new Refusal("it has a liveness property, which needs the whole graph in one place");
            }
        } catch (Refusal e) {
            output.end();
            throw e;
        }
        names = TlcNames.count();
    }

    private static Tool read(Source source) {
        try {
            Path folder = Files.createTempDirectory("quorate-source-");
            try {
                for (Map.Entry<String, String> module : source.modules().entrySet()) {
                    Path file = folder.resolve(module.getKey());
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, module.getValue());
                }
                Path configuration = Files.writeString(folder.resolve("model.cfg"), source.configuration());
                return Specs.read(folder.resolve(source.root()), configuration, List.of());
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary folder for the modules: " + e.getMessage(), e);
        }
    }

    private static Fact fact(String text) {
        int space = text.indexOf(' ');
        return new Fact(text.substring(space + 1), Trait.valueOf(text.substring(0, space)));
    }

    @Override
    public long signature(Set<String> facts) {
        return with(
                facts, (known, worker) -> Fingerprint.pair(names, known.layout.fingerprint(known.layout.initial())));
    }

    @Override
    public void begin(Set<String> facts, int most, Consumer<Chunk> chunks) {
        with(facts, (known, worker) -> {
            worker.begin(model.initial(), most, chunks);
            return null;
        });
    }

    @Override
    public Optional<Ending> expand(Set<String> facts, List<Input> block, int most, Consumer<Chunk> chunks) {
        return with(facts, (known, worker) -> worker.expand(block, most, chunks));
    }

    @Override
    public List<Map<String, Value>> trace(Set<String> facts, List<Long> path, Ending ending) {
        return with(facts, (known, worker) -> {
            List<int[]> states = worker.expander.follow(model.initial(), path);
            if (ending.last().length > 0) {
                states.add(known.codec.new Reader(ending.last()).state());
            }
            return states.stream().map(known.layout::values).toList();
        });
    }

    private <T> T with(Set<String> facts, BiFunction<Memory, BlockWorker, T> work) {
        workers.acquireUninterruptibly();
        boolean isSound = false;
        try {
            Memory known = inEngineMode(() -> memory(facts));
            BlockWorker worker = known.take();
            T result = inEngineMode(() -> work.apply(known, worker));
            // Refuses a model that has printed, even if TLC has swallowed the exception.
            printed();
            if (TlcNames.count() != names) {
                // TLC sorts strings in the order in which it meets them, so CHOOSE would depend on earlier calls.
                throw new Refusal(
                        "it builds new strings during the search, and each process would sort them differently");
            }
            isSound = !worker.hasEnded();
            if (isSound) {
                known.giveBack(worker);
            }
            return result;
        } finally {
            if (!isSound) {
                forget();
            }
            workers.release();
        }
    }

    private synchronized Memory memory(Set<String> facts) {
        if (memory == null || !memory.facts.equals(facts)) {
            memory = new Memory(facts);
        }
        return memory;
    }

    private static <T> T inEngineMode(Supplier<T> work) {
        EngineMode.set(true);
        try {
            return work.get();
        } catch (Relayout e) {
            throw new Restart(e.fact.trait() + " " + e.fact.variable());
        } catch (EngineError | UncheckedIOException e) {
            // These say nothing about the model.
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            TimeLimit.check();
            throw new Refusal(EngineRefusal.answer(e).refusal());
        } finally {
            EngineMode.set(false);
        }
    }

    @Override
    public List<String> printed() {
        return inEngineMode(output::lines);
    }

    @Override
    public synchronized void forget() {
        memory = null;
    }

    @Override
    public void close() {
        output.end();
        copy.release();
    }
}
