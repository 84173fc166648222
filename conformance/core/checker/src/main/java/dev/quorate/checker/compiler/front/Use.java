package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.front.Meaning.Known;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Descriptions;
import dev.quorate.checker.compiler.values.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** One use of an operator that is not defined in TLA+, with the means to translate it. */
record Use(Translator translator, Form form, Where where) {
    Place place() {
        return form.place;
    }

    Term value(int index) {
        return translator.value(form.argument(index), where);
    }

    /** The arguments that are no operators. */
    List<Term> values() {
        List<Term> all = new ArrayList<>();
        for (Meaning argument : form.arguments) {
            if (!(argument instanceof Meaning.Operator)) {
                all.add(translator.value(argument, where));
            }
        }
        return all;
    }

    Meaning shape(int index) {
        return new Selections(translator, where).shape(form.argument(index));
    }

    /** A primitive on all arguments. */
    Term all(Primitive primitive) {
        return of(primitive, values().toArray(Term[]::new));
    }

    Term of(Primitive primitive, Term... operands) {
        return translator.primitive(primitive, place(), operands);
    }

    /** A host on all arguments that are no operators. */
    Term host(Host host, Slot... marks) {
        return Term.host(host, List.of(marks), values(), place());
    }

    /** A host without effects on other operands. */
    Term hostOn(List<Term> operands, Host host) {
        return Term.host(host, List.of(), operands, place());
    }

    Term named(Kind set) {
        return Term.constant(Descriptions.named(translator.values, set));
    }

    /** Applies an argument that is an operator. The youngest slot of the operands is bound for each application. */
    Term apply(int index, Term... operands) {
        List<Meaning> arguments = new ArrayList<>();
        Scope scope = form.scope;
        for (Term operand : operands) {
            arguments.add(new Known(operand));
            List<Slot> slots = operand.reads().slots();
            scope = slots.isEmpty() || slots.getLast().kind() != Slot.Kind.BOUND
                    ? scope
                    : scope.anchoredAt(slots.getLast());
        }
        return translator.value(translator.unfolder.apply(form.argument(index), arguments, place(), scope), where);
    }

    Term filter(Term set, UnaryOperator<Term> test) {
        Slot x = new Slot(Slot.Kind.BOUND, "x");
        return Term.filter(x, set, test.apply(Term.read(x)), place());
    }

    Term function(Term domain, UnaryOperator<Term> result) {
        Slot x = new Slot(Slot.Kind.BOUND, "x");
        return Term.function(x, domain, result.apply(Term.read(x)), place());
    }

    /** A function on all values. That is how a host gets an operator. */
    Term callback(UnaryOperator<Term> result) {
        return function(named(Kind.EVERYTHING), result);
    }

    /** @param step gets the item and the result so far */
    Term fold(Term sequence, Term base, BinaryOperator<Term> step) {
        Slot item = new Slot(Slot.Kind.BOUND, "item");
        Slot result = new Slot(Slot.Kind.BOUND, "result");
        return Term.fold(item, result, sequence, base, step.apply(Term.read(item), Term.read(result)), place());
    }

    Term item(Term tuple, int index) {
        return of(Primitive.APPLY, tuple, translator.number(index));
    }
}
