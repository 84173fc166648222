package dev.quorate.checker.isolated;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.tlc.TlcLoader;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.output.Message;
import tlc2.output.OutputCollector;
import tlc2.tool.AbstractChecker;
import tlc2.tool.ModelChecker;
import tlc2.tool.TLCState;
import tlc2.tool.fp.FPSet;
import tlc2.tool.fp.FPSetConfiguration;
import tlc2.tool.fp.MemFPSet;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.Tool;
import tlc2.tool.liveness.LiveWorker;
import tlc2.util.FP64;
import tlc2.util.NoopStateWriter;
import util.FileUtil;
import util.ToolIO;

/**
 * Runs TLC's own model checker in this JVM, with one worker. A new JVM for each small spec would take a hundred times
 * as long. This class is in this package, so that {@link TlcLoader} gives it a copy of TLC.
 */
public final class PlainTlc {
    /** The message if no behaviour can violate the temporal properties. */
    public static final String TAUTOLOGY = "the temporal properties are a tautology";

    /** The message if a property of steps has no value. */
    public static final String IN_STEP_PROPERTY = "an action property cannot be evaluated";

    private static final Set<Integer> VIOLATED_AT_START =
            Set.of(EC.TLC_INVARIANT_VIOLATED_INITIAL, EC.TLC_PROPERTY_VIOLATED_INITIAL);
    private static final Set<Integer> VIOLATED_LATER = Set.of(
            EC.TLC_INVARIANT_VIOLATED_BEHAVIOR,
            EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR,
            EC.TLC_DEADLOCK_REACHED,
            EC.TLC_TEMPORAL_PROPERTY_VIOLATED);

    private static final ThreadLocal<Function<Model, TlcResult>> COPY = ThreadLocal.withInitial(PlainTlc::load);

    private PlainTlc() {}

    /** Checks a model, and its liveness only at the end. The states of a counterexample are empty. */
    public static TlcResult check(Model model) {
        return COPY.get().apply(model);
    }

    @SuppressWarnings("unchecked")
    private static Function<Model, TlcResult> load() {
        try {
            // Each copy of TLC registers the same name, and would print a stack trace.
            MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
            for (ObjectName name : beans.queryNames(new ObjectName("tlc2.*:*"), null)) {
                beans.unregisterMBean(name);
            }
            return (Function<Model, TlcResult>) new TlcLoader()
                    .loadClass(PlainTlc.class.getName() + "$Search")
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | JMException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The part that uses TLC's classes. */
    public static final class Search implements Function<Model, TlcResult> {
        @Override
        public TlcResult apply(Model model) {
            try {
                return search(model);
            } catch (Exception e) {
                return result(Verdict.INVALID, String.valueOf(e), 0, 0, false);
            }
        }

        private static TlcResult search(Model model) throws Exception {
            FP64.Init(0);
            TLCGlobals.lnCheck = "final";
            TLCGlobals.setNumWorkers(1);
            Tool tool = read(model);
            // TLC expects to run only once in a JVM.
            field(LiveWorker.class, "errFoundByThread").setInt(null, -1);
            @SuppressWarnings("unchecked")
            List<Message> messages =
                    (List<Message>) field(OutputCollector.class, "allMessages").get(null);
            messages.clear();
            OutputCollector.setTrace(new ArrayList<>());
            String folder = Files.createTempDirectory(model.file().getParent(), "states")
                    .toString();
            FPSet states = new MemFPSet(new FPSetConfiguration()).init(1, folder, "states");
            ModelChecker checker = new ModelChecker(
                    tool,
                    folder,
                    new NoopStateWriter(),
                    tool.getModelConfig().getCheckDeadlock(),
                    null,
                    CompletableFuture.completedFuture(states),
                    System.currentTimeMillis());
            TLCGlobals.mainChecker = checker;
            int code = checker.modelCheck();
            // After an error in the initial states, TLC leaves its threads and files behind.
            checker.theStateQueue.finishAll();
            FileUtil.deleteDir(folder, true);
            List<Integer> errors = messages.stream()
                    .filter(message -> message.getMessageClass() == MP.ERROR)
                    .map(Message::getMessageCode)
                    .toList();
            int first = errors.isEmpty() ? code : errors.get(0);
            // TLC fails to print some counterexamples, so this asks for the level of the last state that it expanded.
            TLCState last =
                    (TLCState) field(AbstractChecker.class, "predErrState").get(checker);
            int length = last == null
                    ? (VIOLATED_AT_START.contains(first) ? 1 : 0)
                    : last.getLevel() + (first == EC.TLC_DEADLOCK_REACHED ? 0 : 1);
            boolean isViolated = VIOLATED_AT_START.contains(first) || VIOLATED_LATER.contains(first);
            Verdict verdict = first == EC.NO_ERROR ? Verdict.VERIFIED : isViolated ? Verdict.VIOLATED : Verdict.INVALID;
            String message = switch (first) {
                case EC.TLC_LIVE_FORMULA_TAUTOLOGY -> TAUTOLOGY;
                case EC.TLC_ACTION_PROPERTY_EVALUATION_FAILED -> IN_STEP_PROPERTY;
                default -> verdict == Verdict.INVALID ? printedError() : "";
            };
            boolean hasLoop = first == EC.TLC_TEMPORAL_PROPERTY_VIOLATED;
            return result(verdict, message, states.size(), length, hasLoop);
        }

        private static String printedError() {
            String all = String.join("\n", ToolIO.getAllMessages());
            return all.substring(Math.max(0, all.indexOf("Error:")));
        }

        private static Tool read(Model model) {
            ToolIO.setMode(ToolIO.TOOL);
            ToolIO.reset();
            TlcNames.reset();
            ModuleFiles files = new ModuleFiles(model.module(), List.of());
            String configuration = model.file().toAbsolutePath().toString().replaceFirst("\\.cfg$", "");
            return new FastTool(files.rootName(), configuration, new SpecResolver(files.home(), files));
        }

        private static Field field(Class<?> type, String name) throws ReflectiveOperationException {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        }

        private static TlcResult result(Verdict verdict, String message, long distinct, int length, boolean hasLoop) {
            return new TlcResult(
                    verdict,
                    0,
                    Optional.empty(),
                    message,
                    0,
                    distinct,
                    0,
                    Duration.ZERO,
                    Collections.nCopies(length, Map.of()),
                    hasLoop ? OptionalInt.of(0) : OptionalInt.empty());
        }
    }
}
