package tlc2.value.impl;

import java.util.Map;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;

/**
 * A function whose domain is hidden, too, such as a bag of messages. Reading or changing the result for one argument
 * reveals only that result.
 */
public final class HiddenFunction extends HiddenCollection {
    private static final long serialVersionUID = 1L;

    public HiddenFunction(HiddenPart.Keyed part) {
        super(part, Map.of());
    }

    private HiddenFunction(HiddenPart.Keyed part, Map<Integer, Value> changes) {
        super(part, changes);
    }

    /** The function with another result for one argument; without that argument if the result is null. */
    HiddenFunction with(Value argument, Value result) {
        return new HiddenFunction(keyed, and(argument, result));
    }

    @Override
    public Value select(Value argument) {
        Value result = find(argument);
        if (result == null && changes.isEmpty() && keyed.size() == 0) {
            // The function may be <<>>, for which TLC reports an error unless the argument is a number.
            throw part.touch();
        }
        return result;
    }

    @Override
    public Value apply(Value argument, int control) {
        Value result = find(argument);
        if (result == null) {
            // TLC must see the function to report the error.
            throw part.touch();
        }
        return result;
    }

    @Override
    public Value getDomain() {
        return new HiddenSet(this);
    }

    @Override
    public Value takeExcept(ValueExcept change) {
        if (change.idx >= change.path.length) {
            return change.value;
        }
        Value argument = change.path[change.idx];
        Value old = find(argument);
        return old == null ? this : with(argument, old.takeExcept(new ValueExcept(change, change.idx + 1)));
    }

    /** Replaces TLC's test whether a value is a function that is given by a table. */
    public static boolean isTable(Object value) {
        return value instanceof FcnRcdValue || value instanceof HiddenFunction;
    }

    /**
     * Replaces TLC's evaluation of a function for all arguments. Knows {@code [x \in DOMAIN f \ S |-> f[x]]}, which is how
     * specs remove arguments.
     */
    public static Value tabulate(FcnLambdaValue lambda) {
        FcnParams parameters = lambda.params;
        if (parameters.domains[0] instanceof HiddenSet domain
                && domain.function != null
                && parameters.length() == 1
                && !parameters.isTuples[0]
                && lambda.body instanceof OpApplNode application
                && application.getOperator().getName().equals(ASTConstants.OP_fa)
                && parameters.formals[0][0].equals(nameOf(application.getArgs()[1]))
                && isOtherName(application.getArgs()[0], parameters.formals[0][0])
                && isSame(
                        domain.function,
                        lambda.tool.eval(
                                application.getArgs()[0],
                                lambda.con,
                                lambda.state,
                                lambda.pstate,
                                EvalControl.setKeepLazy(lambda.control)))) {
            return new HiddenFunction(domain.keyed, domain.changes);
        }
        return lambda.toFcnRcd();
    }

    /** An argument of an operator may be evaluated twice, so the two need not be the same object. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(HiddenFunction function, Object other) {
        return other instanceof HiddenFunction second
                && second.part == function.part
                && second.changes.equals(function.changes);
    }

    private static boolean isOtherName(Object expression, SymbolNode name) {
        SymbolNode own = nameOf(expression);
        return own != null && !own.equals(name);
    }

    /** Null unless the expression is just a name. */
    private static SymbolNode nameOf(Object expression) {
        return expression instanceof OpApplNode name && name.getArgs().length == 0 ? name.getOperator() : null;
    }
}
