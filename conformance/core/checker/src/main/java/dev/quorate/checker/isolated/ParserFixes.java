package dev.quorate.checker.isolated;

import java.io.IOException;
import java.util.List;
import pcal.AST;
import pcal.PcalDebug;
import pcal.PcalSymTab;
import pcal.TLAExpr;
import pcal.exception.ParseAlgorithmException;
import pcal.exception.PcalFixIDException;
import tla2sany.parser.SimpleCharStream;

/** What {@code ParserPatches} calls where the bundled parsers would misread a text. The numbers are TLC's issues. */
public final class ParserFixes {
    private ParserFixes() {}

    /**
     * The lexer would read on from a backtick to the next apostrophe, and stumble over many letters beyond Latin-1. So
     * it sees another character; the token keeps its text.
     */
    public static char nextOfToken(SimpleCharStream input) throws IOException {
        char next = input.readChar();
        return next == '`' || next > 0xff ? '\u007f' : next;
    }

    /** 1224: the PlusCal translator replaces a macro's parameter even where a {@code with} has bound the same name. */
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

    /**
     * 1524: in {@code call p(); goto L}, the translator looks L up among the procedures, not the labels. Where it would
     * choose the wrong name, this reports an error and goes on, so that the result can be compared with an official one.
     */
    @SuppressWarnings("ReferenceEquality") // The label and the procedure may have equal names.
    public static String renamed(PcalSymTab symbols, int type, String name, String context, AST.CallGoto statement)
            throws PcalFixIDException {
        String chosen = symbols.UseThis(type, name, context);
        if (name != statement.after) {
            return chosen;
        }
        String place = " at line %s, column %s".formatted(statement.line, statement.col);
        if (!name.equals("Done") && symbols.FindSym(PcalSymTab.LABEL, name, context) == symbols.symtab.size()) {
            throw new PcalFixIDException(
                    "the goto after this call needs a label " + name + " in its own process" + place);
        }
        String label = symbols.UseThis(PcalSymTab.LABEL, name, context);
        if (!label.equals(chosen)) {
            PcalDebug.reportError(
                    "the name " + name + " is used twice, and older translators send this call-goto to the wrong one."
                            + " Rename the label, choose a newer translator with --tla2tools, or put its translation into the file"
                            + place);
        }
        return label;
    }
}
