package dev.quorate.prover.translation;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.value.Value;
import dev.quorate.prover.Modules;
import dev.quorate.prover.logic.Choices;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Translates a module of random expressions E0, E1, ... and evaluates them in its random states S0, S1, ... */
final class Sample {
    static final int STATES = 4;

    /**
     * One expression in one state.
     *
     * @param variables the values of those that it uses
     * @param formula its translation, if it is a formula
     * @param expected empty if TLC cannot evaluate it
     * @param translated empty if the translation says that TLA+ fixes no value
     */
    record Case(
            String text,
            Expr expr,
            int state,
            Map<String, Value> variables,
            Term defined,
            Optional<Term> formula,
            Optional<Value> expected,
            Optional<Value> translated) {
        boolean isRight() {
            return translated.isEmpty() || translated.equals(expected);
        }

        @Override
        public String toString() {
            return "TLC gives %s, the translation %s for %s with %s".formatted(expected, translated, text, variables);
        }
    }

    private final Spec spec;
    private final List<String> texts;
    private final Translator translator;
    private final List<Expr> assumptions;
    private final Map<String, Symbolic> symbolic;
    private final List<Map<String, Value>> states;

    Sample(Spec spec, List<String> texts, Translator translator) {
        this.spec = spec;
        this.texts = texts;
        this.translator = translator;
        assumptions = spec.assumptions().stream()
                .flatMap(each -> each.formula().conjuncts().stream())
                .toList();
        assumptions.forEach(translator.signature()::declareConstant);
        assumptions.forEach(this::formula);
        spec.definition("Changing").ifPresent(translator.signature()::expect);
        translator.signature().declareVariables(get("TypeOK"));
        symbolic = translator.signature().state();
        states = IntStream.range(0, STATES)
                .mapToObj(i ->
                        (Value.Rec) spec.value("S" + i, List.of(), Map.of()).orElseThrow())
                .<Map<String, Value>>map(Value.Rec::fields)
                .toList();
    }

    /** Writes a module, and does some work with it and with the texts of its expressions. */
    static void with(Path folder, int seed, int count, int depth, BiConsumer<Spec, List<String>> work) {
        RandomTla random = new RandomTla(seed);
        List<String> texts =
                Stream.generate(() -> random.expression(depth)).limit(count).toList();
        List<String> lines = new ArrayList<>(List.of(RandomTla.DEFINITIONS));
        lines.add("VARIABLES " + forEachType(", ", type -> "%s"));
        lines.add("TypeOK == " + forEachType(" /\\ ", type -> "%s \\in " + RandomTla.all(type)));
        if (seed % 2 != 0) {
            lines.add("Changing == 2 * Cardinality({}) > Cardinality(vSetNode)");
        }
        lines.add("Init == TypeOK  Next == UNCHANGED vInt");
        for (int i = 0; i < STATES; i++) {
            String state = "S" + i;
            lines.add(state + " == [" + forEachType(", ", type -> "%s |-> " + random.value(type)) + "]");
            lines.add(forEachType("\n", type -> "%sIn" + state + " == %<s = " + state + ".%<s"));
        }
        IntStream.range(0, count).forEach(i -> lines.add("E" + i + " == " + texts.get(i)));
        Modules modules = new Modules(folder);
        modules.write("Inner", RandomTla.INNER);
        Path root = modules.write("TinyProof", String.join("\n", lines));
        Model model = modules.model("proof", root, RandomTla.CONSTANTS);
        Spec.with(model, modules.catalog(model).library(), Map.of(), spec -> {
            work.accept(spec, texts);
            return null;
        });
    }

    /** The text for a type has %s in the place of its variable. */
    private static String forEachType(String separator, Function<String, String> text) {
        return RandomTla.TYPES.stream()
                .map(type -> text.apply(type).formatted(RandomTla.variable(type)))
                .collect(Collectors.joining(separator));
    }

    /** The cases of all expressions that are not refused. */
    Stream<Case> cases() {
        return IntStream.range(0, texts.size()).boxed().flatMap(number -> {
            try {
                return cases(number).stream();
            } catch (Refusal e) {
                return Stream.empty();
            }
        });
    }

    private List<Case> cases(int number) {
        String text = texts.get(number);
        Expr expr = get("E" + number);
        Scope scope = new Scope(symbolic);
        Supplier<Symbolic> translation = () -> translator.value(expr, scope);
        if (number % 2 == 0) {
            // The scope remembers the form that a goal has.
            translator.extrema().inGoal(() -> translation.get().isEqualTo(translation.get()));
        }
        Symbolic value = translation.get();
        Term defined = new Definedness(translator, false).of(expr, scope);
        Optional<Term> formula = Optional.ofNullable(value instanceof Symbolic.Scalar scalar ? scalar.term() : null)
                .filter(term -> term.sort() == Sort.BOOL);
        List<Case> cases = new ArrayList<>();
        // Only a term shows which constants a CHOOSE has brought.
        for (int i = 0; i < STATES && (formula.isPresent() || !expr.uses(Operator.CHOOSE)); i++) {
            Map<String, Value> state = new TreeMap<>(states.get(i));
            Optional<Value> expected = spec.value("E" + number, List.of(), state);
            Optional<Value> found = evaluate(value, defined, formula, structure(state, 5));
            if (found.isPresent() && !found.equals(expected)) {
                found = evaluate(value, defined, formula, structure(state, 20));
            }
            state.keySet().removeIf(variable -> !text.contains(variable));
            cases.add(new Case(text, expr, i, state, defined, formula, expected, found));
        }
        return cases;
    }

    /** The axioms of a CHOOSE must have a solution even where it is not defined. Else they would prove anything. */
    private static Optional<Value> evaluate(Symbolic value, Term defined, Optional<Term> formula, Structure structure) {
        Optional<Map<Term, Term>> choice =
                Choices.of(Term.TRUE, List.of(defined, formula.orElse(defined)), structure).in(structure, 1).stream()
                        .findFirst();
        if (choice.isEmpty()) {
            return Optional.of(Value.model("contradictory axioms"));
        }
        return structure.valueOf(defined, choice.get()).equals(Value.of(true))
                ? Optional.of(value.in(structure, choice.get()))
                : Optional.empty();
    }

    /** Its quantifiers see only the integers up to a limit. A low one is fast, but a difference must show at a high one. */
    private Structure structure(Map<String, Value> state, int limit) {
        Structure structure = translator.signature().structure();
        translator.signature().store(structure, state);
        List.of(2 - limit, limit).forEach(end -> structure.add(Sort.INT, Value.of(end)));
        List.of("a", "b", "c").forEach(each -> structure.add(Sort.STRING, Value.of(each)));
        return structure;
    }

    /** The ASSUMEs, and equations that give the variables of a case their values. */
    List<Term> facts(Case one) {
        Stream<Expr> equations = one.variables().keySet().stream().map(variable -> get(variable + "InS" + one.state()));
        return Stream.concat(assumptions.stream(), equations)
                .flatMap(fact -> formula(fact).conjuncts().stream())
                .toList();
    }

    private Term formula(Expr expr) {
        return translator.formula(expr, new Scope(translator.signature().state()));
    }

    private Expr get(String name) {
        return spec.definition(name).orElseThrow();
    }
}
