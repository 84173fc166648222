package dev.quorate.harness.validation;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Action;
import dev.quorate.checker.compiler.front.Behaviours;
import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.TextFile;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.evaluation.Evaluator;
import dev.quorate.harness.evaluation.GeneratedModule;
import dev.quorate.harness.evaluation.SpecError;
import dev.quorate.harness.evaluation.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The trace spec of a protocol, which allows for each line of a log the action that the line names.
 *
 * <p>For {@code basic-paxos}, its configuration is {@code TraceBasicPaxos.cfg}. If this file names an initial
 * predicate, the trace spec is written by hand, like {@code TraceRaft.tla}. Otherwise the file has only the constants,
 * and a trace spec of the same form is made from the spec's {@code Next}. A module {@code TraceBasicPaxos} is then needed
 * only for further definitions.
 *
 * @param next leads to the outcomes that the spec allows for the event of a line
 * @param logged whether such a step agrees with the rest of the line
 */
record TraceSpec(Evaluator evaluator, List<State> initial, Evaluator.Relation next, Evaluator.Formula logged) {
    private static final Pattern BY_HAND = Pattern.compile("\\b(INIT|SPECIFICATION)\\b");
    private static final Pattern PROPERTIES =
            Pattern.compile("\\b(INVARIANTS?|PROPERTY|PROPERTIES|CONSTRAINTS?|POSTCONDITIONS?)\\b");

    private static final String CONFIGURATION = """

            CONSTANT Step <- TraceStep
            INIT TraceInit
            ACTION_CONSTRAINT Logged
            """;

    /** {@code TraceRaft.tla} explains these definitions. */
    private static final String DEFINITIONS = """
            VARIABLES line, sent
            Event == LogEvent(line + 1)
            Is(type) == line < LogLength /\\ Event.type = type /\\ line' = line + 1
            STEP
            InitLine == Is("Init") /\\ nodes' = [n \\in Node |-> InitialNode] /\\ network' = NoMessages /\\ sent' = {}
            TraceInit == Init /\\ line = 0 /\\ sent = {}
            Logged ==
                /\\ Same(nodes', LogNodes(line', IF Event.type = "Init" THEN nodes' ELSE nodes))
                /\\ Same(sent', LogSent(line'))
            """;

    private static final String FOR_SET = """
            NoMessages == {}
            TraceStep(n, s, messages) ==
                /\\ n = Event.node
                /\\ nodes' = [nodes EXCEPT ![n] = s]
                /\\ sent' = messages
                /\\ network' = InFlight(line + 1, network, messages)
            """;

    private static final String FOR_CHANNELS = """
            NoMessages == <<>>
            TraceStep(n, s, channels, messages) ==
                /\\ n = Event.node
                /\\ nodes' = [nodes EXCEPT ![n] = s]
                /\\ sent' = {messages[i] : i \\in 1..Len(messages)}
                /\\ network' = InFlightInOrder(line + 1, SendAll(channels, messages))
            """;

    /**
     * Opens the trace spec.
     *
     * @param operators those of the module {@code TraceLog}
     * @throws BadInputException if there is no trace spec, or if it cannot be evaluated
     */
    static TraceSpec open(Binding<?, ?, ?> binding, Map<String, Host> operators, Validation.Job job) {
        List<Path> library = job.library();
        String spec = binding.module();
        String name = "Trace" + spec;
        Path file = library.stream()
                .map(folder -> folder.resolve(name + ".cfg"))
                .filter(Files::isReadable)
                .findFirst()
                .orElseThrow(() -> new BadInputException("cannot find %s.cfg, which a log of \"%s\" needs; looked in %s"
                        .formatted(name, binding.spec(), library)));
        Path module = file.resolveSibling(name + ".tla");
        String configuration = ModelFile.withValues(TextFile.read(file), job.constants());
        if (PROPERTIES.matcher(ModelFile.code(configuration)).find()) {
            throw new BadInputException(
                    file
                            + ": a log is compared only with the steps of its spec; invariants, properties and constraints on states belong in a model");
        }
        try {
            if (BY_HAND.matcher(ModelFile.code(configuration)).find()) {
                Source source = new Source(module, file, configuration, library);
                return of(new Evaluator(source, operators, job.properties()), read -> new Behaviours(read).next());
            }
            String body = "EXTENDS " + (Files.exists(module) ? name : spec) + ", TraceLog\n"
                    + DEFINITIONS.replace("STEP", binding.connections().isPresent() ? FOR_CHANNELS : FOR_SET);
            Evaluator generated = GeneratedModule.read("Logged" + spec, body, root -> {
                Source source = new Source(root, file, configuration + CONFIGURATION, library);
                return new Evaluator(source, operators, job.properties());
            });
            return of(generated, read -> new EventActions(read).next(binding.eventFields()));
        } catch (BadInputException | SpecError e) {
            throw new BadInputException(
                    "cannot evaluate the trace spec of " + binding.spec() + ": " + e.getMessage(), e);
        }
    }

    private static TraceSpec of(Evaluator evaluator, Function<Spec, Action> next) {
        return new TraceSpec(
                evaluator,
                evaluator.states(evaluator.translate(spec -> new Behaviours(spec).init())),
                evaluator.relation(evaluator.translate(next)),
                evaluator.formula(evaluator.translate(TraceSpec::constraints)));
    }

    private static Term constraints(Spec spec) {
        List<Term> all = spec.configuration().all("ACTION_CONSTRAINT").stream()
                .map(name -> spec.value(name, List.of()))
                .toList();
        return Term.and(all, Place.NOWHERE);
    }
}
