package dev.quorate.checker.process;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.GraphVisitor;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.SpecResolver;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.output.TlcOutput;
import dev.quorate.checker.tlc.TlcMessages;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.server.RMISocketFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tlc2.TLC;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.tool.Action;
import tlc2.tool.impl.Tool;
import tlc2.util.IStateWriter;

/**
 * The main class of the JVM in which TLC runs. Each run needs its own JVM, because TLC keeps its data in static fields.
 *
 * <p>The arguments are the class of a {@link GraphVisitor.Job} or "-", and TLC's own arguments. The exit status is
 * TLC's.
 */
public final class TlcProcess {
    /** The exit status after a failure of the visitor. TLC itself never uses this one. */
    static final int VISITOR_FAILED = 99;

    /** The files with the job and the report of a visitor, in the temporary folder. */
    static final String JOB = "job.json";

    static final String REPORT = "report.json";

    /** The folder of the prepared modules, in the temporary folder. */
    static final String COPIES = "modules";

    /** The file with the root module, followed by the library: one URI in each line. */
    static final String PATH = "path.txt";

    /** The exit status if the visitor is done before the search. */
    private static final int VISITOR_DONE = 98;

    private TlcProcess() {}

    /**
     * Ends TLC's process after a failure. If TLC continued, its result would wrongly imply that the visitor has seen
     * all edges.
     */
    private static void fail(Throwable e) {
        System.out.println(TlcOutput.VISITOR_MARK + (e instanceof StackOverflowError ? TlcMessages.OVERFLOW : e));
        System.out.flush();
        Runtime.getRuntime().halt(VISITOR_FAILED);
    }

    private static Path temporary(String file) {
        return Path.of(System.getProperty("java.io.tmpdir"), file);
    }

    public static void main(String[] arguments) throws Exception {
        endWithParent();
        endWithAnyThread();
        RMISocketFactory.setSocketFactory(new LoopbackSockets());
        Watch watch = arguments[0].equals("-")
                ? null
                : new Watch((GraphVisitor.Job<?>) Reports.read(temporary(JOB), Class.forName(arguments[0])));
        List<String> options = new ArrayList<>(Arrays.asList(arguments).subList(1, arguments.length));
        if (writesTraceSpecs()) {
            options.add(0, "-noGenerateSpecTE");
        }
        TLC tlc = new TLC();
        if (!tlc.handleParameters(options.toArray(String[]::new))) {
            Runtime.getRuntime().halt(EC.ExitStatus.ERROR);
        }
        List<Path> path = Files.readAllLines(temporary(PATH)).stream()
                .map(URI::create)
                .map(Path::of)
                .toList();
        tlc.setResolver(
                new SpecResolver(temporary(COPIES), new ModuleFiles(path.get(0), path.subList(1, path.size()))));
        if (watch != null) {
            watch.attach(tlc);
        }
        int code = tlc.process();
        int status = EC.ExitStatus.errorConstantToExitStatus(code);
        if (watch != null && watch.visitor != null && status == EC.ExitStatus.SUCCESS) {
            try {
                watch.report();
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        }
        System.out.flush();
        Runtime.getRuntime().halt(status);
    }

    private static void endWithAnyThread() throws ClassNotFoundException {
        Thread main = Thread.currentThread();
        // Later, there may be no memory for these, nor for the classes that end the JVM.
        byte[] noMemory = "\n@!@!@STARTMSG %s:1 @!@!@\nJava ran out of memory.\n@!@!@ENDMSG %<s @!@!@\n"
                .formatted(EC.SYSTEM_OUT_OF_MEMORY)
                .getBytes(StandardCharsets.UTF_8);
        Class<?> outOfMemory = OutOfMemoryError.class;
        Runtime jvm = Runtime.getRuntime();
        Class.forName("java.lang.Shutdown");
        // TLC would wait for ever for a thread that has died. At its end, a simulation interrupts its workers itself.
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            if (TLCGlobals.simulator == null) {
                try {
                    if (outOfMemory.isInstance(error)) {
                        System.out.write(noMemory, 0, noMemory.length);
                    } else {
                        error.printStackTrace();
                    }
                } finally {
                    if (thread == main || outOfMemory.isInstance(error) || error instanceof Error) {
                        jvm.halt(EC.ExitStatus.ERROR);
                    }
                }
            } else if (!thread.isInterrupted()) {
                fail(error);
            }
        });
    }

    /**
     * Ends this process together with its parent. However the parent ends, the operating system then closes standard
     * input.
     */
    private static void endWithParent() {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (System.in.read() >= 0) {
                            // Wait for the end of the input. The parent sends nothing.
                        }
                    } catch (IOException e) {
                        // This also means that the parent has ended.
                    }
                    Runtime.getRuntime().halt(EC.ExitStatus.ERROR);
                },
                "parent");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Whether this version of TLC would write a trace spec next to the spec. TLC 1.8 does unless told otherwise. TLC
     * 1.7.3 does not, and rejects the option.
     */
    private static boolean writesTraceSpecs() {
        try (InputStream code = TLC.class.getResourceAsStream("TLC.class")) {
            return code != null
                    && new String(code.readAllBytes(), StandardCharsets.ISO_8859_1).contains("-noGenerateSpecTE");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** TLC's set of fingerprints is a remote object even in a local run. Other machines must not reach its port. */
    private static final class LoopbackSockets extends RMISocketFactory {
        @Override
        public ServerSocket createServerSocket(int port) throws IOException {
            return new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return new Socket(InetAddress.getLoopbackAddress(), port);
        }
    }

    /**
     * Receives the state graph in place of TLC's own writer. It is a proxy, because the interface differs between
     * versions of TLC.
     */
    private static final class Watch implements InvocationHandler {
        private final GraphVisitor.Job<?> job;

        /** Null until the first initial state, because TLC has no evaluator before. */
        private GraphVisitor<?> visitor;

        Watch(GraphVisitor.Job<?> job) {
            this.job = job;
        }

        void attach(TLC tlc) throws ReflectiveOperationException {
            Field writer = TLC.class.getDeclaredField("stateWriter");
            writer.setAccessible(true);
            writer.set(
                    tlc,
                    Proxy.newProxyInstance(
                            IStateWriter.class.getClassLoader(), new Class<?>[] {IStateWriter.class}, this));
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return switch (method.getName()) {
                case "writeState" -> {
                    try {
                        visit(arguments);
                    } catch (RuntimeException | Error e) {
                        fail(e);
                    }
                    yield null;
                }
                // If isConstrained were true, TLC 1.8 would also report states that an action has already rejected.
                case "isNoop", "isDot", "isConstrained" -> false;
                case "getDumpFileName" -> "";
                case "hashCode" -> System.identityHashCode(proxy);
                case "equals" -> proxy == arguments[0];
                case "toString" -> "state graph";
                default -> null;
            };
        }

        /**
         * One argument is an initial state. Two states and an action are an edge. The other variants are only for
         * drawing stuttering steps.
         */
        private void visit(Object[] arguments) {
            if (arguments.length == 1) {
                if (visitor == null) {
                    visitor = job.start(new SpecEvaluator((Tool) TLCGlobals.mainChecker.tool));
                }
                visitor.initial(new GraphState(arguments[0]));
            } else if (arguments.length == 4 && arguments[3] instanceof Action) {
                visitor.edge(new GraphState(arguments[0]), new GraphState(arguments[1]), isNew(arguments[2]));
            }
            if (visitor != null && visitor.isDone()) {
                report();
                Runtime.getRuntime().halt(VISITOR_DONE);
            }
        }

        void report() {
            Reports.write(visitor.report(), temporary(REPORT));
        }

        /** TLC 1.7.3 passes a boolean. TLC 1.8 passes flags, of which none is set for a new state. */
        private static boolean isNew(Object flag) {
            return flag instanceof Number flags ? flags.intValue() == 0 : (Boolean) flag;
        }
    }
}
