package dev.quorate.conformance.transition;

import dev.quorate.conformance.binding.Binding;
import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.binding.MachineBinding;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.model.Renaming;
import dev.quorate.conformance.tlc.TlcOptions;
import dev.quorate.conformance.tlc.TlcResult;
import dev.quorate.conformance.tlc.TlcRun;
import dev.quorate.conformance.transition.EventVisitor.Events;
import dev.quorate.conformance.value.ValueParser;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The result of checking Java code against every transition of a model. One run of TLC does both this and the model
 * checking.
 *
 * @param result the result of model checking
 * @param report the result for the code; empty if TLC did not finish
 */
public record Conformance(TlcResult result, Optional<ConformanceReport> report) {
    /** Runs the check. */
    public static Conformance check(Model model, List<Path> library, TlcOptions options, Consumer<String> progress) {
        if (checkerOf(model) instanceof MachineChecker machine) {
            TlcRun.Visited<Events> visited = new TlcRun(model, library, options)
                    .reporting(progress)
                    .visit(EventVisitor.Factory.class, "", Events.class);
            Optional<Events> events = visited.report().filter(Events::complete);
            events.ifPresent(
                    all -> all.edges().forEach((event, count) -> machine.take(ValueParser.parse(event), count)));
            return new Conformance(visited.result(), events.map(all -> machine.report()));
        }
        TlcRun.Visited<ConformanceReport> visited = new TlcRun(model, library, options)
                .reporting(progress)
                .visit(
                        TransitionChecker.Factory.class,
                        model.file().toAbsolutePath().toString(),
                        ConformanceReport.class);
        return new Conformance(visited.result(), visited.report());
    }

    /** The class that binds a spec to its Java code, be it a protocol or a state machine; empty if there is none. */
    public static Optional<Class<?>> bindingOf(String spec) {
        return Binding.of(spec)
                .<Class<?>>map(Object::getClass)
                .or(() -> MachineBinding.of(spec).map(Object::getClass));
    }

    /**
     * Prepares to check the Java code for the spec of a model.
     *
     * @throws BadInputException if there is none
     */
    public static CodeChecker checkerOf(Model model) {
        return MachineBinding.of(model.spec())
                .<CodeChecker>map(binding -> new MachineChecker(binding, model))
                .orElseGet(() -> new StepChecker(codeOf(model), Renaming.of(model)));
    }

    /**
     * The Java code for the spec of a model.
     *
     * @throws BadInputException if there is none
     */
    public static Code<?, ?, ?> codeOf(Model model) {
        Binding<?, ?, ?> binding = Binding.of(model.spec())
                .orElseThrow(() -> new BadInputException("no Java code is bound to the spec " + model.spec()
                        + "; add a service " + Binding.class.getName() + " to the classpath"));
        return new Code<>(binding, model.configuration().constants());
    }
}
