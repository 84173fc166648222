package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.SpecText;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Opens the trace spec of a protocol, which allows for each line of a log the action that the line names.
 *
 * <p>For {@code basic-paxos}, its configuration is {@code TraceBasicPaxos.cfg}. If this file names an initial
 * predicate, the trace spec is written by hand, like {@code TraceRaft.tla}. Otherwise the file has only the constants,
 * and this class writes a trace spec of the same form from the spec's {@code Next}. A module {@code TraceBasicPaxos} is
 * then needed only for further definitions.
 */
final class TraceSpec {
    private static final String MODULE = "LoggedSpec";
    private static final Pattern BY_HAND = Pattern.compile("\\b(INIT|SPECIFICATION)\\b");
    private static final Pattern PROPERTIES =
            Pattern.compile("\\b(INVARIANTS?|PROPERTY|PROPERTIES|CONSTRAINTS?|POSTCONDITIONS?)\\b");

    private static final String CONFIGURATION = """

            CONSTANT Step <- TraceStep
            INIT TraceInit
            NEXT TraceNext
            ACTION_CONSTRAINT Logged
            """;

    /** {@code TraceRaft.tla} explains these definitions, and why the ghosts may keep their initial values. */
    private static final String DEFINITIONS = """
            VARIABLES line, sent
            Event == LogEvent(line + 1)
            Is(type) == line < LogLength /\\ Event.type = type /\\ line' = line + 1 /\\ UNCHANGED <<GHOSTS>>
            STEP
            InitLine == Is("Init") /\\ nodes' = [n \\in Node |-> InitialNode] /\\ network' = NoMessages /\\ sent' = {}
            TraceInit == Init /\\ line = 0 /\\ sent = {}
            Logged ==
                /\\ Same(nodes', LogNodes(line', IF Event.type = "Init" THEN nodes' ELSE nodes))
                /\\ Same(sent', LogSent(line'))
            TraceNext == InitLine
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

    private TraceSpec() {}

    /**
     * Opens the trace spec. TLC evaluates its constants at once, so {@code TraceOperators} must have the log.
     *
     * @param constants other values than those in the configuration, unless the trace spec is written by hand
     * @param library the folders of the specs
     * @throws BadInputException if there is no trace spec, or TLC cannot evaluate it
     */
    static SpecEvaluator open(Binding<?, ?, ?> binding, Map<String, Value> constants, List<Path> library) {
        String spec = binding.module();
        String name = "Trace" + spec;
        Path file = library.stream()
                .map(folder -> folder.resolve(name + ".cfg"))
                .filter(Files::isReadable)
                .findFirst()
                .orElseThrow(() -> new BadInputException("cannot find %s.cfg, which a log of \"%s\" needs; looked in %s"
                        .formatted(name, binding.spec(), library)));
        Path module = file.resolveSibling(name + ".tla");
        String configuration = ModelFile.withValues(TextFile.read(file), constants);
        if (PROPERTIES.matcher(ModelFile.code(configuration)).find()) {
            throw new BadInputException(
                    file
                            + ": a log is compared only with the steps of its spec; invariants, properties and constraints on states belong in a model");
        }
        try {
            if (BY_HAND.matcher(ModelFile.code(configuration)).find()) {
                return SpecEvaluator.read(module, file, library);
            }
            String header = "EXTENDS " + (Files.exists(module) ? name : spec) + ", TraceLog\n";
            SpecText plain = GeneratedModule.read(MODULE, header, configuration + "\nINIT Init\n", library)
                    .text();
            return GeneratedModule.read(
                    MODULE, header + definitions(plain, binding), configuration + CONFIGURATION, library);
        } catch (BadInputException e) {
            throw new BadInputException(
                    "TLC cannot evaluate the trace spec of " + binding.spec() + ": " + e.getMessage(), e);
        }
    }

    private static String definitions(SpecText spec, Binding<?, ?, ?> binding) {
        List<String> ghosts = new ArrayList<>(spec.variables());
        ghosts.removeAll(List.of("nodes", "network"));
        StringBuilder text = new StringBuilder(DEFINITIONS
                .replace("STEP", binding.connections().isPresent() ? FOR_CHANNELS : FOR_SET)
                .replace("GHOSTS", String.join(", ", ghosts)));
        binding.eventFields()
                .forEach((type, fields) -> disjuncts(spec, type).forEach(each -> text.append(step(each, fields))));
        return text.toString();
    }

    /** The disjuncts with an event's action. LogNext replaces those of Next whose guards a log cannot show. */
    private static List<SpecText.Disjunct> disjuncts(SpecText spec, String event) {
        for (String relation : List.of("LogNext", "Next")) {
            List<SpecText.Disjunct> found = spec.disjuncts(relation).stream()
                    .filter(disjunct -> disjunct.action().equals(event))
                    .toList();
            if (!found.isEmpty()) {
                return found;
            }
        }
        throw new BadInputException("Next has no action for the event " + event);
    }

    /**
     * An action for the arguments of the line. {@code \E c \in Command : Put(c)} becomes {@code \E c \in
     * {Event.command} : c \in Command /\ Put(c)}, so the set may be infinite.
     *
     * @param fields the fields of the event. They are the action's parameters, which may leave out {@code node}
     */
    private static String step(SpecText.Disjunct disjunct, List<String> fields) {
        List<String> arguments = disjunct.arguments();
        List<String> given = fields.stream()
                .filter(field -> arguments.size() == fields.size() || !field.equals("node"))
                .toList();
        StringBuilder step = new StringBuilder();
        int bound = 0;
        for (SpecText.Choice choice : disjunct.choices()) {
            int index = arguments.indexOf(choice.variable());
            if (index < 0 || index >= given.size()) {
                step.append("\\E %s \\in (%s) : ".formatted(choice.variable(), choice.set()));
            } else {
                bound++;
                step.append("\\E %1$s \\in {Event.%2$s} : %1$s \\in (%3$s) /\\ "
                        .formatted(choice.variable(), given.get(index), choice.set()));
            }
        }
        if (bound != arguments.size() || bound != given.size()) {
            throw new BadInputException("%s in Next: expected a quantified variable for each of %s, found %s"
                    .formatted(disjunct.action(), given, arguments));
        }
        return "\\/ (Is(\"%s\") /\\ %s(%s))\n".formatted(disjunct.action(), step, disjunct.formula());
    }
}
