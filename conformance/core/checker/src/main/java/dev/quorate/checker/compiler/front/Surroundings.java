package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.tlc.TlcOptions;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** What a spec can reach besides its states: the output, registers, random numbers, files, and the search's figures. */
public final class Surroundings {
    /** Guards the JVM's properties, so that no check sees those of another. */
    private static final ReadWriteLock SYSTEM = new ReentrantReadWriteLock();

    private final Consumer<String> printer;
    private final Map<String, String> properties;
    private final Logs logs;
    private final Long2IntOpenHashMap registers = new Long2IntOpenHashMap();
    private final long start = System.nanoTime();
    private SplittableRandom random;
    private Supplier<Figures> figures = () -> Figures.NONE;
    private Supplier<int[]> trace = () -> new int[0];
    private Optional<TlcOptions.Simulation> simulation = Optional.empty();
    private boolean checksDeadlock = true;
    private boolean isMuted;
    private boolean wasRandom;
    private boolean isExiting;
    private boolean hasReadMachine;

    /**
     * How far a search has come.
     *
     * @param traces the behaviours that a simulation has begun
     */
    public record Figures(long generated, long distinct, long queue, int diameter, long traces) {
        public static final Figures NONE = new Figures(0, 0, 0, 0, 0);
    }

    /**
     * The surroundings before a search.
     *
     * @param home the folder of the spec
     * @param properties what {@code TLCGet("-Dname")} finds, besides those of the JVM
     */
    public Surroundings(Path home, Map<String, String> properties, long seed, Consumer<String> printer) {
        this.printer = printer;
        this.properties = properties;
        logs = new Logs(home, this);
        random = new SplittableRandom(seed);
    }

    public void setSimulation(TlcOptions.Simulation walks) {
        simulation = Optional.of(walks);
    }

    /**
     * Lets the spec ask about a search.
     *
     * @param path gives the states before the one that is being checked or expanded, and that one, in one array
     */
    public void watch(Supplier<Figures> counts, Supplier<int[]> path) {
        figures = counts;
        trace = path;
    }

    /** While a step is repeated to explain or check it, nothing is printed or written. */
    public void setMuted(boolean value) {
        isMuted = value;
    }

    /** The same seed gives the same random values. */
    public void setSeed(long seed) {
        random = new SplittableRandom(seed);
    }

    public boolean wasRandom() {
        return wasRandom;
    }

    /** Whether the spec has read a file, a property or the environment. Another machine may have other ones. */
    public boolean hasReadMachine() {
        return hasReadMachine;
    }

    void noteReadOfMachine() {
        hasReadMachine = true;
    }

    /** Whether the spec has asked to end the search. */
    public boolean isExiting() {
        return isExiting;
    }

    /** Replaces the values that it keeps, for a collection of the heap. */
    public void moveValues(IntUnaryOperator move) {
        registers.long2IntEntrySet().forEach(register -> register.setValue(move.applyAsInt(register.getIntValue())));
        logs.forgetValues();
    }

    public Logs logs() {
        return logs;
    }

    public void print(String line) {
        if (!isMuted) {
            printer.accept(line);
        }
    }

    boolean isMuted() {
        return isMuted;
    }

    Optional<TlcOptions.Simulation> simulation() {
        return simulation;
    }

    boolean checksDeadlock() {
        return checksDeadlock;
    }

    void setChecksDeadlock(boolean value) {
        checksDeadlock = value;
    }

    SplittableRandom random() {
        wasRandom = true;
        return random;
    }

    Figures figures() {
        return figures.get();
    }

    int[] trace() {
        return trace.get();
    }

    long seconds() {
        return (System.nanoTime() - start) / 1_000_000_000;
    }

    String property(String name, String otherwise) {
        return holding(SYSTEM.readLock(), () -> properties.getOrDefault(name, System.getProperty(name, otherwise)));
    }

    /** Runs a user's Java code, which finds the properties of this check among those of the JVM. */
    <T> T withProperties(Supplier<T> code) {
        return holding(properties.isEmpty() ? SYSTEM.readLock() : SYSTEM.writeLock(), () -> {
            Map<String, Optional<String>> before = new HashMap<>();
            properties.forEach((name, value) -> before.put(name, Optional.ofNullable(System.setProperty(name, value))));
            try {
                return code.get();
            } finally {
                before.forEach((name, old) -> old.ifPresentOrElse(
                        value -> System.setProperty(name, value), () -> System.clearProperty(name)));
            }
        });
    }

    private static <T> T holding(Lock lock, Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    void exit() {
        isExiting = true;
    }

    /** The value of a register; 0 if it was never set. */
    int register(Values values, int key) {
        return registers.get(values.hash(key));
    }

    void setRegister(Values values, int key, int value) {
        registers.put(values.hash(key), value);
    }
}
