package tlc2.overrides;

import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.harness.validation.TraceOperators;
import java.io.File;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tlc2.value.impl.Value;

/**
 * Lets plain TLC read the log in the system property {@code quorate.log}; several files are merged. Quorate itself does
 * not use it. TLC looks for a class with this name. It evaluates an operator without parameters only once if the method
 * is final.
 */
public final class TLCOverrides implements ITLCOverrides {
    private static final String MODULE = "TraceLog";

    private static TraceOperators log;

    @Override
    @SuppressWarnings("rawtypes") // As TLC declares it.
    public Class[] get() {
        String named = System.getProperty("quorate.log");
        if (named == null) {
            return new Class<?>[0];
        }
        open(named);
        return new Class<?>[] {TLCOverrides.class};
    }

    private static void open(String files) {
        try {
            log = TraceOperators.of(Stream.of(files.split(Pattern.quote(File.pathSeparator)))
                    .map(Path::of)
                    .toList());
        } catch (BadInputException e) {
            // End the process, because TLC would only ignore the operators and continue.
            System.err.println(e.getMessage());
            Runtime.getRuntime().halt(2);
        }
    }

    private static Value apply(String operator, Value... arguments) {
        return (Value) TlcMaker.of(log.apply(
                operator,
                Stream.of(arguments)
                        .map(argument -> TlcValues.toValue(TlcMaker.whole(argument, null)))
                        .toList()));
    }

    @TLAPlusOperator(identifier = "LogCluster", module = MODULE, warn = false)
    public static final Value cluster() {
        return apply("LogCluster");
    }

    @TLAPlusOperator(identifier = "LogOrder", module = MODULE, warn = false)
    public static final Value order() {
        return apply("LogOrder");
    }

    @TLAPlusOperator(identifier = "LogFounders", module = MODULE, warn = false)
    public static final Value founders() {
        return apply("LogFounders");
    }

    @TLAPlusOperator(identifier = "LogConstant", module = MODULE, warn = false)
    public static Value constant(Value name, Value otherwise) {
        return apply("LogConstant", name, otherwise);
    }

    @TLAPlusOperator(identifier = "LogCondensed", module = MODULE, warn = false)
    public static Value condensed(Value commands) {
        return apply("LogCondensed", commands);
    }

    @TLAPlusOperator(identifier = "LogLength", module = MODULE, warn = false)
    public static final Value length() {
        return apply("LogLength");
    }

    @TLAPlusOperator(identifier = "LogEvent", module = MODULE, warn = false)
    public static Value event(Value line) {
        return apply("LogEvent", line);
    }

    @TLAPlusOperator(identifier = "LogSent", module = MODULE, warn = false)
    public static Value sent(Value line) {
        return apply("LogSent", line);
    }

    @TLAPlusOperator(identifier = "LogNodes", module = MODULE, warn = false)
    public static Value nodes(Value line, Value before) {
        return apply("LogNodes", line, before);
    }

    @TLAPlusOperator(identifier = "InFlight", module = MODULE, warn = false)
    public static Value inFlight(Value line, Value network, Value sent) {
        return apply("InFlight", line, network, sent);
    }

    @TLAPlusOperator(identifier = "InFlightInOrder", module = MODULE, warn = false)
    public static Value inFlightInOrder(Value line, Value network) {
        return apply("InFlightInOrder", line, network);
    }
}
