package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.StepEngine.Answer;
import dev.quorate.checker.output.TlcOutput;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.impl.Tool;
import util.ToolIO;

/**
 * Collects what TLC prints while the engine uses it. Constant definitions, assumptions and the initial predicate are
 * evaluated once, as by TLC, and TLC prints each warning once. But the engine remembers or repeats all other evaluations.
 * So if one of them prints, TLC has to check the model. A {@code Print} that is never reached costs nothing.
 */
final class EngineOutput extends PrintStream {
    private static final String PRINTS = "it prints during the search, and the engine would lose or repeat lines";

    private final List<String> lines = new ArrayList<>();
    private final TlcOutput parser = new TlcOutput(progress -> {}, lines::add);
    private volatile boolean hasPrinted;

    EngineOutput() {
        super(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    }

    /** Runs a check, which reads the spec and calls {@link #beginSearch}. Adds the lines to its result. */
    Answer of(Supplier<Answer> check) {
        begin();
        try {
            Answer answer = check.get();
            if (!hasPrinted) {
                return new Answer(
                        answer.result().map(result -> result.withPrinted(lines)),
                        answer.refusal(),
                        answer.hasFailed(),
                        answer.steps());
            }
        } catch (RuntimeException e) {
            // The exception of println may have been wrapped or replaced.
            if (!hasPrinted) {
                throw e;
            }
        } finally {
            end();
        }
        return Answer.refused(PRINTS);
    }

    /** Comes before the spec is read. */
    void begin() {
        forgetWarnings();
        // TLC then marks its own messages.
        TLCGlobals.tool = true;
    }

    void end() {
        TLCGlobals.tool = false;
    }

    /** The lines so far. Refuses the model if it has printed during the search. */
    synchronized List<String> lines() {
        if (hasPrinted) {
            throw new EngineRefusal(PRINTS);
        }
        return List.copyOf(lines);
    }

    /** Takes the lines so far. From now on, only warnings are allowed. */
    void beginSearch(Tool tool) {
        if (!tool.livenessIsTrue() && tool.hasStateOrActionConstraints()) {
            MP.printWarning(EC.TLC_FEATURE_LIVENESS_CONSTRAINTS);
        }
        List.of(ToolIO.getAllMessages()).forEach(this::add);
        ToolIO.out = this;
    }

    @Override
    public void println(String text) {
        if (!text.startsWith("@!@!@")) {
            hasPrinted = true;
            throw new EngineRefusal(PRINTS);
        }
        add(text);
    }

    private synchronized void add(String text) {
        text.lines().forEach(parser::line);
    }

    /** This copy of TLC may have printed the same warning for another model. */
    private static void forgetWarnings() {
        try {
            Field printer = MP.class.getDeclaredField("instance");
            Field history = MP.class.getDeclaredField("warningHistory");
            printer.setAccessible(true);
            history.setAccessible(true);
            ((util.Set) history.get(printer.get(null))).clear();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot read its warnings", e);
        }
    }
}
