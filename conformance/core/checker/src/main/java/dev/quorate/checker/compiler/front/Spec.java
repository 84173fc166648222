package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Meaning.Known;
import dev.quorate.checker.compiler.syntax.Configuration;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.compiler.syntax.Symbol;
import dev.quorate.checker.compiler.values.Heap;
import dev.quorate.checker.compiler.values.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A spec with the constants of a configuration. It translates the definitions that it is asked for. Their constants
 * stay where they are in the heap only after {@link Heap#pin}.
 */
public final class Spec {
    final Translator translator;
    final Configuration configuration;

    /** Two complete states, the second alone, and the ways in which actions and initial predicates see them. */
    final Where step;

    final Where afterStep;
    final Actions actions;
    final Actions initial;

    private final Bindings bindings;

    /**
     * Reads the constants.
     *
     * @param communityCode the operators for which the spec comes with the CommunityModules' Java code
     * @param extensions Java code for definitions, under names such as {@code TraceLog!LogEvent}
     * @throws dev.quorate.checker.model.BadInputException if the configuration does not fit the modules
     */
    public Spec(
            Modules modules,
            Configuration configuration,
            Surroundings surroundings,
            List<String> communityCode,
            Map<String, Host> extensions) {
        this.configuration = configuration;
        bindings = new Bindings(modules, configuration, communityCode, extensions);
        surroundings.setChecksDeadlock(configuration.checksDeadlock());
        Values values = new Heap(ranks(modules, configuration)).newValues();
        translator = new Translator(modules, bindings, values, surroundings, extensions);
        Variables variables = translator.variables;
        State now = new State(variables.now(), variables.level());
        State open = new State(variables.open(), variables.nextLevel());
        State first = new State(variables.open(), variables.level());
        step = new Where(now, new State(variables.next(), variables.nextLevel()));
        afterStep = step.primed();
        actions = new Actions(translator, new Where(now, open), open);
        initial = new Actions(translator, new Where(first, null), first);
    }

    /** TLC reads the configuration first. */
    private static Map<String, Integer> ranks(Modules modules, Configuration configuration) {
        Map<String, Integer> ranks = new HashMap<>();
        for (List<String> names :
                List.of(modules.names().subList(0, modules.builtinNames()), configuration.names(), modules.names())) {
            names.forEach(name -> ranks.putIfAbsent(name, ranks.size()));
        }
        return ranks;
    }

    /** From now on, a step is generated as often as TLC generates it: once for each way in which its guards hold. */
    public void repeatStepsAsTlc() {
        translator.repeatsSteps = true;
    }

    /** The values of the thread that translates. */
    public Values values() {
        return translator.values;
    }

    public Variables variables() {
        return translator.variables;
    }

    public Modules modules() {
        return translator.modules;
    }

    public Configuration configuration() {
        return configuration;
    }

    public Surroundings surroundings() {
        return translator.surroundings;
    }

    /** The number of parameters of a constant, a variable or a definition of the root module. */
    public Optional<Integer> arity(String name) {
        return bindings.find(name).map(Bindings::arity);
    }

    /** The value of a definition, in the current state and a complete next one. */
    public Term value(String name, List<Term> arguments) {
        return translator.value(meaning(name, arguments), step);
    }

    /** The value of a definition, in no state. */
    public Term constant(String name) {
        return translator.value(meaning(name, List.of()), Where.CONSTANT);
    }

    public Term assumption(Modules.Assumption assumption) {
        return translator.value(assumption.formula(), translator.unfolder.root, Where.CONSTANT);
    }

    /** A definition as an action. */
    public Action action(String name, List<Term> arguments) {
        return actions.of(meaning(name, arguments));
    }

    /** A definition as an initial predicate. Its states are found as successors of an empty state. */
    public Action predicate(String name) {
        return initial.of(meaning(name, List.of()));
    }

    /** A term that reports each successor that satisfies an action. */
    public Term successors(Action action) {
        return Generator.forStates(translator, null).generate(action, Term.EMIT);
    }

    public Program program(List<Term> terms, Program.Mode mode) {
        return new Program(values().heap(), variables(), terms, 0, mode);
    }

    Meaning meaning(String name, List<Term> arguments) {
        Symbol symbol =
                bindings.find(name).orElseThrow(() -> configuration.error(name + " is not defined in the spec"));
        if (Bindings.arity(symbol) != arguments.size()) {
            throw configuration.error(name + " must be a definition with "
                    + (arguments.isEmpty() ? "no" : arguments.size()) + " parameters");
        }
        return translator.unfolder.apply(
                symbol, arguments.stream().<Meaning>map(Known::new).toList());
    }
}
