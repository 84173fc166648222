package tlc2.corrections;

import pcal.AST;
import pcal.PcalDebug;
import pcal.PcalSymTab;
import pcal.exception.PcalFixIDException;

/** Issue 1524. In {@code call p(); goto L}, the PlusCal translator looks L up among the procedures, not the labels. */
public final class CallGotos {
    private CallGotos() {}

    /**
     * The name that the statement's label or procedure has in the translation. Where the translator would choose another
     * one, this reports an error and goes on, so that the result can be compared with an official translation.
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
