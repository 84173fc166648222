package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static dev.quorate.toolkit.driver.SmallSpecs.printed;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanSerializerBuilder;
import dev.quorate.checker.model.BadInputException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.lang.ref.Cleaner;
import java.lang.ref.SoftReference;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.SecureClassLoader;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.logging.Logger;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Code under threads must not pass because Lincheck has not looked at it. */
@Tag("long")
@SuppressWarnings({"unused", "SameNameButDifferent"}) // The toolkit finds the methods and records by their names.
class WatchedCodeTest {
    private static final String RACE = "when two threads call it";

    @TempDir
    private Path folder;

    private Spec counter() {
        return spec(folder, "VARIABLE x\nInit == x = 0\nInc == x < 3 /\\ x' = x + 1\nNext == Inc\n")
                .underThreads();
    }

    /** Leaves the work to a counter in another object. */
    static final class Actions {
        record State(int x) {}

        private final Runnable inc;
        private final IntSupplier value;

        Actions(Runnable inc, IntSupplier value) {
            this.inc = inc;
            this.value = value;
        }

        void inc() {
            inc.run();
        }

        State state() {
            return new State(value.getAsInt());
        }
    }

    private static Supplier<Actions> atomic(boolean checksFirst) {
        return () -> {
            AtomicInteger x = new AtomicInteger();
            Runnable racy = () -> {
                if (x.get() < 3) {
                    x.updateAndGet(old -> old + 1);
                }
            };
            return new Actions(checksFirst ? racy : () -> x.updateAndGet(old -> Math.min(old + 1, 3)), x::get);
        };
    }

    @Test
    void theOtherThreadMayRunBeforeAnAtomicUpdate() {
        counter().isFollowedBy(atomic(false));
        assertHas(RACE, failure(counter(), atomic(true)));
    }

    @Tag("full")
    @Test
    void theOtherThreadMayRunBeforeAReferenceToAnAtomicMethod() {
        assertHas(RACE, failure(counter(), () -> {
            AtomicInteger x = new AtomicInteger();
            Runnable add = x::incrementAndGet;
            Runnable racy = () -> {
                if (x.get() < 3) {
                    add.run();
                }
            };
            return new Actions(racy, x::get);
        }));
    }

    @Tag("full")
    @Test
    void theOtherThreadMayAlsoRunInsideTheFunctionOfAnUpdate() {
        assertHas(RACE, failure(counter(), () -> {
            int[] x = {0};
            AtomicInteger lock = new AtomicInteger();
            return new Actions(() -> lock.updateAndGet(_ -> (x[0] = Math.min(x[0] + 1, 3)) * 0), () -> x[0]);
        }));
    }

    @Tag("full")
    @Test
    void theFunctionOfAnUpdateMayTakeALock() {
        counter().isFollowedBy(() -> {
            AtomicInteger x = new AtomicInteger();
            Queue<Integer> seen = new LinkedBlockingQueue<>();
            return new Actions(() -> x.updateAndGet(old -> seen.add(old) ? Math.min(old + 1, 3) : old), x::get);
        });
    }

    /** Only the thread that has made the counter uses it without its lock. */
    @Tag("full")
    @Test
    void anUpdatePublishesAnObjectToTheOtherThread() {
        assertHas(RACE, failure(counter(), () -> {
            AtomicReference<Unlocked> shared = new AtomicReference<>();
            Runnable inc = () -> {
                Unlocked made = new Unlocked();
                Unlocked used = shared.updateAndGet(old -> old == null ? made : old);
                synchronized (used.equals(made) ? new Object() : used) {
                    used.run();
                }
            };
            return new Actions(
                    inc, () -> shared.get() == null ? 0 : shared.get().getAsInt());
        }));
    }

    static final class Field {
        private static final AtomicIntegerFieldUpdater<Field> X =
                AtomicIntegerFieldUpdater.newUpdater(Field.class, "x");

        private volatile int x;

        void inc() {
            if (x < 3) {
                X.updateAndGet(this, old -> old + 1);
            }
        }
    }

    @Tag("full")
    @Test
    void theOtherThreadMayRunBeforeTheUpdateOfAField() {
        assertHas(RACE, failure(counter(), () -> {
            Field field = new Field();
            return new Actions(field::inc, () -> field.x);
        }));
    }

    @SuppressWarnings("serial")
    static final class Permits extends AtomicInteger {
        void take() {
            if (get() < 3) {
                updateAndGet(old -> old + 1);
            }
        }
    }

    @Tag("full")
    @Test
    void theOtherThreadMayRunBeforeAnInheritedUpdate() {
        assertHas(RACE, failure(counter(), () -> {
            Permits permits = new Permits();
            return new Actions(permits::take, permits::get);
        }));
    }

    static final class Unlocked implements Runnable, IntSupplier {
        private int x;

        @Override
        public void run() {
            x = Math.min(x + 1, 3);
        }

        @Override
        public int getAsInt() {
            return x;
        }
    }

    private record Forwarding(Object target) implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws ReflectiveOperationException {
            return method.invoke(target, arguments);
        }
    }

    private static Object proxy(Object target) {
        return Proxy.newProxyInstance(
                target.getClass().getClassLoader(), target.getClass().getInterfaces(), new Forwarding(target));
    }

    @Tag("full")
    @Test
    void aRaceBehindAProxyIsFound() {
        assertHas(RACE, failure(counter(), () -> {
            Object proxy = proxy(new Unlocked());
            return new Actions((Runnable) proxy, (IntSupplier) proxy);
        }));
    }

    @Tag("full")
    @Test
    void aRaceBehindASoftReferenceIsFound() {
        assertHas(RACE, failure(counter(), () -> {
            SoftReference<Set<Integer>> soft = new SoftReference<>(new TreeSet<>());
            return new Actions(
                    () -> soft.get().add(Math.min(soft.get().size(), 2)),
                    () -> soft.get().size());
        }));
    }

    static final class Handler implements Consumer<int[]> {
        @Override
        public void accept(int[] x) {
            inc(x);
        }

        static void inc(int[] x) {
            x[0] = Math.min(x[0] + 1, 3);
        }
    }

    static final class Helper {
        static void inc(int[] x) {
            Handler.inc(x);
        }
    }

    /** Ways to a racy method whose class the calling code neither names nor has in a field. */
    enum Route {
        CALL,
        BOUND_REFERENCE,
        UNBOUND_REFERENCE,
        STATIC_REFERENCE,
        PROXY,
        REFLECTION;

        private static final Map<String, Consumer<int[]>> HANDLERS = new HashMap<>();

        @SuppressWarnings({"unchecked", "UnnecessaryMethodReference"})
        private Consumer<int[]> handler() throws NoSuchMethodException {
            Consumer<int[]> handler = new Handler();
            List<Consumer<int[]>> handlers = List.of(handler);
            BiConsumer<Consumer<int[]>, int[]> accept = Consumer::accept;
            Method inc = Handler.class.getDeclaredMethod("inc", int[].class);
            return switch (this) {
                case CALL -> handler;
                case BOUND_REFERENCE -> handler::accept;
                case UNBOUND_REFERENCE -> x -> accept.accept(handlers.getFirst(), x);
                case STATIC_REFERENCE -> Helper::inc;
                case PROXY -> (Consumer<int[]>) proxy(handler);
                case REFLECTION ->
                    x -> {
                        try {
                            inc.invoke(null, (Object) x);
                        } catch (ReflectiveOperationException e) {
                            throw new IllegalStateException(e);
                        }
                    };
            };
        }
    }

    /** Lincheck does not look into the value of a static field. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aRaceInAHandlerInAStaticMapIsFound(Route route) throws NoSuchMethodException {
        Route.HANDLERS.put("inc", route.handler());
        assertHas(RACE, failure(counter(), () -> {
            int[] x = {0};
            return new Actions(() -> Route.HANDLERS.get("inc").accept(x), () -> x[0]);
        }));
    }

    @Tag("full")
    @Test
    void aRaceInAListenerThatAnInheritedForEachCallsIsFound() {
        assertHas(RACE, failure(counter(), () -> {
            Unlocked listener = new Unlocked();
            SoftReference<Set<Runnable>> listeners = new SoftReference<>(new LinkedHashSet<>(List.of(listener)));
            SoftReference<IntSupplier> value = new SoftReference<>(listener);
            return new Actions(
                    () -> listeners.get().forEach(Runnable::run),
                    () -> value.get().getAsInt());
        }));
    }

    /** To compare two of these takes many hundred reads in the jar of Jackson's trees. */
    private static ArrayNode table() {
        ArrayNode row = JsonNodeFactory.instance.arrayNode();
        ArrayNode table = row.arrayNode();
        for (int i = 0; i < 12; i++) {
            row.add(i);
        }
        for (int i = 0; i < 12; i++) {
            table.add(row.deepCopy());
        }
        return table;
    }

    private static Runnable amidManyReads(Runnable step) {
        ArrayNode table = table();
        ArrayNode same = table();
        return () -> {
            assertEquals(table, same);
            step.run();
            assertEquals(table, same);
        };
    }

    /** The other jar stands for the user's own, which a test reaches through an adapter. */
    @Test
    @Tag("full")
    void theManyReadsOfALibraryDoNotHideARaceInAnotherJar() {
        assertHas(RACE, failure(counter(), () -> {
            ByteArrayBuilder bytes = new ByteArrayBuilder(8);
            AtomicInteger calls = new AtomicInteger();
            Runnable inc = amidManyReads(() -> {
                if (calls.incrementAndGet() <= 3) {
                    bytes.append(0);
                }
            });
            return new Actions(inc, bytes::size);
        }));
    }

    @Tag("full")
    @Test
    void theManyReadsOfALibraryDoNotHideARaceBetweenTwoCallsInItsCallback() {
        assertHas(RACE, failure(counter(), () -> {
            ObjectNode counter = JsonNodeFactory.instance.objectNode().put("x", 0);
            Runnable inc = amidManyReads(() ->
                    counter.put("x", Math.min(counter.get("x").asInt() + 1, 3)));
            ObjectNode once = counter.objectNode().putNull("key");
            return new Actions(
                    () -> once.forEachEntry((_, _) -> inc.run()),
                    () -> counter.get("x").asInt());
        }));
    }

    private static final class OwnJar extends SecureClassLoader {
        OwnJar() {
            super(OwnJar.class.getClassLoader());
        }

        /** Takes a name, because no other loader may load the class. */
        Class<?> define(String name) throws IOException {
            try (InputStream file = OwnJar.class.getResourceAsStream(name + ".class")) {
                CodeSource jar = new CodeSource(URI.create("file:/own.jar").toURL(), (CodeSigner[]) null);
                return defineClass(null, ByteBuffer.wrap(file.readAllBytes()), jar);
            }
        }
    }

    @Test
    @Tag("full")
    void aRaceInAJarWithOnlyFinalFieldsIsFound() throws IOException {
        Constructor<?> service = new OwnJar().define("FinalFields").getConstructors()[0];
        assertHas(RACE, failure(counter(), () -> {
            BeanSerializerBuilder cell = new BeanSerializerBuilder(null);
            cell.setFilterId(0);
            Runnable inc = (Runnable) assertDoesNotThrow(() -> service.newInstance(cell, table(), table()));
            return new Actions(inc, () -> (int) cell.getFilterId());
        }));
    }

    @Tag("full")
    @Test
    void theJarsThatARoundOpensAreSmallTogether() {
        assertEquals(
                List.of(Set.of("own"), Set.of("own", "databind")),
                Libraries.smallestFirst(Map.of("own", 10, "databind", 256, "core", 398), 2));
        assertEquals(List.of(Set.of("own")), Libraries.smallestFirst(Map.of("own", 150, "core", 3_000), 1));
        assertEquals(List.of(Set.of("own")), Libraries.smallestFirst(Map.of("own", 10, "guava", 30), 1));
        assertEquals(List.of(), Libraries.smallestFirst(Map.of("own", 30, "guava", 60), 1));
    }

    @Tag("full")
    @Test
    void theJarOfTheClassUnderTestIsNoLibrary() {
        Libraries libraries = new Libraries();
        libraries.beginExecution(JsonNodeFactory.instance);
        assertFalse(libraries.isLibrary(Libraries.origin(ArrayNode.class)));
        assertTrue(libraries.isLibrary(Libraries.origin(Test.class)));
    }

    @Tag("full")
    @Test
    void aRaceInsideOneCallOfALibraryIsFound() {
        assertHas(RACE, failure(counter(), () -> {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            AtomicInteger calls = new AtomicInteger();
            Runnable inc = () -> {
                if (calls.incrementAndGet() <= 3) {
                    list.addNull();
                }
            };
            return new Actions(inc, list::size);
        }));
    }

    @Tag("full")
    @Test
    void aRaceInALambdaThatALoggerCallsIsFound() {
        Logger log = Logger.getAnonymousLogger();
        log.setUseParentHandlers(false);
        assertHas(RACE, failure(counter(), () -> {
            Unlocked counter = new Unlocked();
            Supplier<String> message = () -> {
                counter.run();
                return "inc";
            };
            return new Actions(() -> log.info(message), counter);
        }));
    }

    @Tag("full")
    @Test
    void theOptionToWatchAllClassesIsRefused() {
        // Lincheck reads the option when its class is initialized, and would keep it for the other tests.
        var _ = LincheckInstrumentation.INSTANCE;
        System.setProperty("lincheck.instrumentAllClasses", "true");
        try {
            assertHas("does not work with -Dlincheck.instrumentAllClasses", undecided(() -> new Holding("")));
        } finally {
            System.clearProperty("lincheck.instrumentAllClasses");
        }
    }

    static final class Entry {
        private final AtomicInteger hits = new AtomicInteger();

        Entry(String key) {}

        synchronized void hit() {
            hits.updateAndGet(_ -> 1);
        }
    }

    /** If Lincheck did not watch the entry, a switch inside its monitor would block both threads. */
    @Tag("full")
    @Test
    void anObjectFromAConstructorReferenceIsWatched() {
        // With this spec, the first race makes the entry.
        Spec flag = spec(folder, "VARIABLE x\nInit == x = 0\nInc == x' = 1\nNext == Inc\n");
        flag.underThreads().isFollowedBy(() -> {
            Map<String, Entry> cache = new ConcurrentHashMap<>();
            return new Actions(
                    () -> cache.computeIfAbsent("key", Entry::new).hit(),
                    () -> cache.isEmpty() ? 0 : cache.get("key").hits.get());
        });
    }

    /** Such a reference throws an exception if it is asked for its target. */
    @Tag("full")
    @Test
    void codeMayHaveACleaner() {
        Object cleanable = Cleaner.create().register(this, () -> {});
        counter().isFollowedBy(() -> new Holding(cleanable));
    }

    /** A right counter that holds another object. */
    static final class Holding {
        record State(int x) {}

        private final Object held;
        private int x;

        Holding(Object held) {
            this.held = held;
        }

        synchronized void inc() {
            x = Math.min(x + 1, 3);
        }

        State state() {
            return new State(x);
        }
    }

    /** An object of a new class whose constructor makes this many calls. */
    private static Object withCalls(String name, int calls, ClassElement... attributes)
            throws ReflectiveOperationException {
        byte[] bytes = ClassFile.of().build(named(name), type -> {
            List.of(attributes).forEach(type);
            type.withMethodBody(INIT_NAME, MTD_void, ClassFile.ACC_PUBLIC, code -> {
                code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void);
                for (int i = 0; i < calls; i++) {
                    code.aload(0)
                            .dup()
                            .invokevirtual(CD_Object, "equals", MethodTypeDesc.of(CD_boolean, CD_Object))
                            .pop();
                }
                code.return_();
            });
        });
        return MethodHandles.lookup().defineClass(bytes).getConstructor().newInstance();
    }

    private static ClassDesc named(String name) {
        return ClassDesc.of(WatchedCodeTest.class.getPackageName(), name);
    }

    /** This fails with ASM 9.11. */
    @Tag("full")
    @Test
    void aLongMethodIsWatched() throws ReflectiveOperationException {
        Object held = withCalls("LongMethod", 150);
        counter().isFollowedBy(() -> new Holding(held));
    }

    @Tag("full")
    @Test
    void aMethodThatIsTooLongForLincheckEndsUndecided() throws ReflectiveOperationException {
        Object held = withCalls("TooLongMethod", 1_000);
        assertHas("cannot watch " + held.getClass().getName(), undecided(() -> new Holding(held)));
    }

    @Test
    @Tag("full")
    void suchAMethodInAnEnclosingClassIsOnlyNamed() throws ReflectiveOperationException {
        ClassElement nesting = InnerClassesAttribute.of(InnerClassInfo.of(
                named("Outer$Inner"), Optional.of(named("Outer")), Optional.of("Inner"), ClassFile.ACC_STATIC));
        Object outer = withCalls("Outer", 1_000, nesting);
        Object inner = withCalls("Outer$Inner", 0, nesting);
        assertHas("races inside these are not seen: Outer", printed(counter(), () -> new Holding(inner)));
        assertHas("cannot watch " + outer.getClass().getName(), undecided(() -> {
            AtomicInteger x = new AtomicInteger();
            return new Actions(() -> x.updateAndGet(old -> inner.equals(outer) ? 0 : Math.min(old + 1, 3)), x::get);
        }));
    }

    static final class Rejected {}

    @Test
    void aClassThatTheJvmRejectsEndsUndecided() {
        ClassFileTransformer breaking = new ClassFileTransformer() {
            @Override
            public byte[] transform(
                    ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
                // A loaded class cannot gain a field.
                return old != Rejected.class
                        ? null
                        : ClassFile.of()
                                .transformClass(
                                        ClassFile.of().parse(bytes),
                                        ClassTransform.endHandler(type -> type.withField("more", CD_Object, 0)));
            }
        };
        Instrumentation jvm = ByteBuddyAgent.install();
        jvm.addTransformer(breaking, true);
        try {
            assertHas("the JVM rejects a class", undecided(() -> new Holding(new Rejected())));
        } finally {
            jvm.removeTransformer(breaking);
        }
    }

    private String undecided(Supplier<?> code) {
        return assertThrows(BadInputException.class, () -> counter().isFollowedBy(code))
                .getMessage();
    }
}
