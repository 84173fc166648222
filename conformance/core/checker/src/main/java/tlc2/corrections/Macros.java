package tlc2.corrections;

import java.util.List;
import pcal.AST;
import pcal.TLAExpr;
import pcal.exception.ParseAlgorithmException;

/** Issue 1224. The PlusCal translator replaces a macro's parameter even where a {@code with} has bound the same name. */
public final class Macros {
    private Macros() {}

    /** Called before the arguments of a macro are put into one of its statements. */
    public static void refuseCapture(AST statement, List<TLAExpr> arguments, List<String> parameters)
            throws ParseAlgorithmException {
        if (statement instanceof AST.With with
                && parameters.contains(with.var)
                && !arguments.get(parameters.indexOf(with.var)).toStringVector().equals(List.of(with.var))) {
            throw new ParseAlgorithmException(
                    ("a macro has the parameter %s, and the translator would confuse it with that of this `with`;"
                                    + " rename one of them at line %s, column %s")
                            .formatted(with.var, with.line, with.col));
        }
    }
}
