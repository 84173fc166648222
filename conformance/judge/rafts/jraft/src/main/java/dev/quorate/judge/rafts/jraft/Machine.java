package dev.quorate.judge.rafts.jraft;

import com.alipay.sofa.jraft.util.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/** The threads and the clock of one node, from its start to its crash. All tasks run on the caller's thread. */
public final class Machine {
    private static final ThreadLocal<Machine> CURRENT = new ThreadLocal<>();
    private static final Logger LIBRARY = Logger.getLogger("com.alipay.sofa.jraft");

    static {
        redirectClock();
        watchLog();
    }

    final Random random;
    final Calls.Network network;
    private final String slowThread;
    private final Queue<Runnable> ready = new ArrayDeque<>();
    private final List<Runnable> late = new ArrayList<>();
    private final NavigableMap<Long, List<Runnable>> alarms = new TreeMap<>();
    private Throwable logged;

    /** Not 0, which the library takes for "long ago". */
    private long now = 1_000_000;

    /** The slow thread does the work of each step only at the end of the next one. */
    Machine(Random random, String slowThread, Calls.Network network) {
        this.random = random;
        this.slowThread = slowThread;
        this.network = network;
    }

    /** The library's pools, timers and clock are static, so they find their node here. */
    public static Machine current() {
        return CURRENT.get();
    }

    public void execute(String thread, Runnable task) {
        (thread.contains(slowThread) ? late : ready).add(task);
    }

    void schedule(long millis, Runnable task) {
        alarms.computeIfAbsent(now + Math.max(millis, 0), due -> new ArrayList<>())
                .add(task);
    }

    /** Runs an action, lets time pass, and runs the tasks that follow. Throws what the library has only logged. */
    void step(Runnable action, long millis) throws Exception {
        CURRENT.set(this);
        List<Runnable> overdue = List.copyOf(late);
        late.clear();
        run(List.of(action));
        run(overdue);
        long end = now + millis;
        while (!alarms.isEmpty() && alarms.firstKey() <= end) {
            now = alarms.firstKey();
            run(alarms.remove(now));
        }
        now = end;
        if (logged != null) {
            throw logged instanceof Exception e ? e : new Exception(logged);
        }
    }

    private void run(List<Runnable> tasks) {
        ready.addAll(tasks);
        while (!ready.isEmpty()) {
            ready.remove().run();
        }
    }

    public static long currentTimeMillis() {
        return current().now;
    }

    public static long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(current().now);
    }

    /** Loads the library's class Utils, which is its clock, with this class in place of {@link System}. */
    private static void redirectClock() {
        var library = ClassHierarchyResolver.ofResourceParsing(Endpoint.class.getClassLoader());
        ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(library));
        ClassTransform redirect = ClassTransform.transformingMethodBodies((code, element) -> {
            if (element instanceof InvokeInstruction call && call.owner().name().equalsString("java/lang/System")) {
                code.invokestatic(ClassDesc.of(Machine.class.getName()), call.name().stringValue(), call.typeSymbol());
            } else {
                code.with(element);
            }
        });
        try (InputStream utils = Endpoint.class.getResourceAsStream("Utils.class")) {
            MethodHandles.privateLookupIn(Endpoint.class, MethodHandles.lookup())
                    .defineClass(files.transformClass(files.parse(utils.readAllBytes()), redirect));
        } catch (IOException | IllegalAccessException e) {
            throw new LinkageError("cannot redirect the clock", e);
        }
    }

    private static void watchLog() {
        LIBRARY.setLevel(Level.SEVERE);
        LIBRARY.setUseParentHandlers(false);
        LIBRARY.addHandler(new StreamHandler() {
            @Override
            public void publish(LogRecord line) {
                if (current().logged == null) {
                    current().logged = line.getThrown();
                }
            }
        });
    }
}
