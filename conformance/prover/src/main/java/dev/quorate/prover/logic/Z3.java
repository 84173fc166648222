package dev.quorate.prover.logic;

import com.microsoft.z3.Native;
import dev.quorate.checker.value.Value;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides formulas without quantifiers, with z3. Its answers depend only on the formulas and the seed: it has a context
 * of its own, and a limit on its steps, not on its time.
 *
 * <p>It uses z3's C interface. The Java classes above it free terms whenever the JVM collects garbage, and z3's choices
 * depend on which numbers of terms are free.
 */
final class Z3 implements AutoCloseable {
    /** In the order of z3's numbers for them, from -1. */
    enum Answer {
        UNSATISFIABLE,
        UNKNOWN,
        SATISFIABLE
    }

    /** The limit for each check. Formulas without quantifiers rarely come near it. */
    private static final int STEPS = 20_000_000;

    static {
        Native.globalParamSet("model.compact", "false");
    }

    private final long context;
    private final long solver;

    /** Whether the formulas come from a {@link Structure}. Then each value that is no number is written as one. */
    private final boolean isFinite;

    private final Map<Term, Long> terms = new HashMap<>();
    private final Map<Object, Long> functions = new HashMap<>();
    private final Map<Object, Long> sorts = new HashMap<>();
    private final Map<Value, Integer> numbers = new HashMap<>();
    private long model;

    Z3(boolean isFinite, int seed) {
        this.isFinite = isFinite;
        context = Native.mkContext(0);
        Native.setInternalErrorHandler(context);
        solver = Native.mkSimpleSolver(context);
        Native.solverIncRef(context, solver);
        long parameters = Native.mkParams(context);
        Native.paramsIncRef(context, parameters);
        Native.paramsSetUint(context, parameters, name("rlimit"), STEPS);
        Native.paramsSetUint(context, parameters, name("random_seed"), seed);
        Native.paramsSetUint(context, parameters, name("arith.solver"), 2);
        Native.paramsSetBool(context, parameters, name("auto_config"), false);
        // z3 would take Ctrl-C for itself, and give up only this check.
        Native.paramsSetBool(context, parameters, name("ctrl_c"), false);
        Native.solverSetParams(context, solver, parameters);
        Native.paramsDecRef(context, parameters);
    }

    private long name(String text) {
        return Native.mkStringSymbol(context, text);
    }

    void add(Term formula) {
        Native.solverAssert(context, solver, term(formula));
    }

    /** Whether all formulas can hold together. If so, {@link #value} reads a model of them. */
    Answer check() {
        dropModel();
        Answer answer = Answer.values()[Native.solverCheck(context, solver) + 1];
        if (answer == Answer.SATISFIABLE) {
            model = Native.solverGetModel(context, solver);
            Native.modelIncRef(context, model);
        }
        return answer;
    }

    /** The value of a term in the model: 1 for true and 0 for false, an integer, or a number for any other value. */
    long value(Term term) {
        Native.LongPtr result = new Native.LongPtr();
        Native.modelEval(context, model, term(term), true, result);
        long value = result.value;
        if (term.sort() == Sort.BOOL) {
            return Math.max(0, Native.getBoolValue(context, value));
        }
        return Native.isNumeralAst(context, value) && Native.getNumeralInt64(context, value, result)
                ? result.value
                : Native.getAstId(context, value);
    }

    private long term(Term term) {
        Long known = terms.get(term);
        if (known == null) {
            known = make(term, term.operands().stream().mapToLong(this::term).toArray());
            terms.put(term, known);
        }
        return known;
    }

    private long make(Term term, long[] operands) {
        return switch (term.kind()) {
            case LITERAL -> literal(term);
            case APPLICATION, MEMBER, SIZE -> Native.mkApp(context, function(term), operands.length, operands);
            case NOT -> Native.mkNot(context, operands[0]);
            case AND -> Native.mkAnd(context, operands.length, operands);
            case OR -> Native.mkOr(context, operands.length, operands);
            case EQUAL -> Native.mkEq(context, operands[0], operands[1]);
            case AT_MOST -> Native.mkLe(context, operands[0], operands[1]);
            case PLUS -> Native.mkAdd(context, operands.length, operands);
            case MINUS -> Native.mkSub(context, operands.length, operands);
            case TIMES -> Native.mkMul(context, operands.length, operands);
            case QUOTIENT -> Native.mkDiv(context, operands[0], operands[1]);
            case IF -> Native.mkIte(context, operands[0], operands[1], operands[2]);
            case FORALL, EXISTS, SET_OF -> throw new IllegalArgumentException("z3 gets no quantifiers");
        };
    }

    private long literal(Term term) {
        if (term.sort() == Sort.BOOL) {
            return term.isTrue() ? Native.mkTrue(context) : Native.mkFalse(context);
        }
        long number =
                term.sort() == Sort.INT ? term.number() : numbers.computeIfAbsent(term.value(), any -> numbers.size());
        return Native.mkInt64(context, number, sort(Sort.INT));
    }

    private long function(Term application) {
        return functions.computeIfAbsent(application.function(), any -> {
            long[] parameters = application.operands().stream()
                    .mapToLong(each -> sort(each.sort()))
                    .toArray();
            return Native.mkFuncDecl(
                    context, name("f" + functions.size()), parameters.length, parameters, sort(application.sort()));
        });
    }

    /** A string is written as a number of its own, since formulas only compare strings. */
    private long sort(Sort sort) {
        if (sort == Sort.BOOL) {
            return Native.mkBoolSort(context);
        } else if (isFinite || sort == Sort.INT || sort.key().equals(Sort.STRING)) {
            return Native.mkIntSort(context);
        }
        return sorts.computeIfAbsent(sort.key(), any -> Native.mkUninterpretedSort(context, name("S" + sorts.size())));
    }

    private void dropModel() {
        if (model != 0) {
            Native.modelDecRef(context, model);
            model = 0;
        }
    }

    @Override
    public void close() {
        dropModel();
        Native.solverDecRef(context, solver);
        Native.delContext(context);
    }
}
