package dev.quorate.checker.compiler.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes terms that are written alike the same object, so that they are evaluated once. They lose their own places. */
final class Merger {
    private final Map<Term, Term> merged = new HashMap<>();
    private final Map<Form, Term> forms = new HashMap<>();

    /** Terms and slots are compared by identity. */
    private record Form(Op op, int number, @Nullable Object target, List<Slot> slots, List<Term> operands) {
        // The generated methods take long to link.
        @Override
        @SuppressWarnings("ReferenceEquality") // Two targets are never interchangeable.
        public boolean equals(Object other) {
            return other instanceof Form form
                    && op == form.op
                    && number == form.number
                    && target == form.target
                    && slots.equals(form.slots)
                    && operands.equals(form.operands);
        }

        @Override
        public int hashCode() {
            return ((op.hashCode() * 31 + number) * 31 + System.identityHashCode(target) + slots.hashCode()) * 31
                    + operands.hashCode();
        }
    }

    Term merge(Term term) {
        Term known = merged.get(term);
        if (known != null) {
            return known;
        }
        List<Term> operands = new ArrayList<>(term.operands.size());
        for (Term operand : term.operands) {
            operands.add(merge(operand));
        }
        Term result = operands.equals(term.operands)
                ? term
                : new Term(term.op, term.number, term.target, term.slots, operands, term.place);
        if (!term.reads().has(Slot.Kind.MARK)) {
            known = forms.putIfAbsent(new Form(term.op, term.number, term.target, term.slots, operands), result);
        }
        merged.put(term, known == null ? result : known);
        return known == null ? result : known;
    }
}
