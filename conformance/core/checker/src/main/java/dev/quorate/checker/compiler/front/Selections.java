package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import org.jspecify.annotations.Nullable;

/**
 * Takes an item from a tuple or a record that is written out, if one of its items is a function that is written out.
 * TLC computes the results of such a function on demand, so a spec may leave those undefined that it does not use.
 */
record Selections(Translator translator, Where where) {
    /** What an expression is made of, also if it is such an item, or a function's {@link Binders#ownResult}. */
    Meaning shape(Meaning meaning) {
        Meaning shape = translator.unfolder.unfold(meaning, where);
        if (!(shape instanceof Form form && isSelection(form))) {
            return shape;
        }
        Meaning whole = shape(form.argument(0));
        if (whole instanceof Closure function) {
            Meaning own = translator.binders.ownResult(function, form.argument(1), where);
            return own != null && isFunction(own) ? own : shape;
        }
        Term wanted = translator.value(form.argument(1), where);
        Meaning item = item(whole, wanted);
        return item == null ? shape : shape(item);
    }

    private static boolean isSelection(Form form) {
        return form.name.equals("$FcnApply") || form.name.equals("$RcdSelect");
    }

    /** The item that a form selects; null if it is no such selection. */
    @Nullable
    Meaning item(Form selection) {
        return isSelection(selection)
                ? item(shape(selection.argument(0)), translator.value(selection.argument(1), where))
                : null;
    }

    private @Nullable Meaning item(Meaning whole, Term wanted) {
        if (!wanted.isConstant() || !(whole instanceof Form table)) {
            return null;
        } else if (table.name.equals("'")) {
            Selections primed = new Selections(translator, where.primed());
            Meaning item = primed.item(primed.shape(table.argument(0)), wanted);
            return item == null ? null : table.with("'", item);
        } else if (!(table.name.equals("$Tuple") || table.name.equals("$RcdConstructor"))
                || table.arguments.stream().noneMatch(this::isFunction)
                || translator.value(table, where).hasEffect()) {
            return null;
        }
        boolean isTuple = table.name.equals("$Tuple");
        for (int i = 0; i < table.arguments.size(); i += isTuple ? 1 : 2) {
            Term key = isTuple ? translator.number(i + 1) : translator.value(table.argument(i), where);
            if (wanted.is(key.value())) {
                return table.argument(isTuple ? i : i + 1);
            }
        }
        return null;
    }

    private boolean isFunction(Meaning item) {
        return translator.unfolder.unfold(item, where) instanceof Closure closure
                && closure.expression instanceof Binder binder
                && Binders.isFunction(binder);
    }
}
