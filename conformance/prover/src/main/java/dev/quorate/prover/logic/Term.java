package dev.quorate.prover.logic;

import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A first-order term or formula, in negation normal form. The factories fold what is known, so a term without symbols
 * is a literal.
 */
public final class Term {
    public static final Term TRUE = new Term(Kind.LITERAL, Sort.BOOL, Value.of(true), List.of());
    public static final Term FALSE = new Term(Kind.LITERAL, Sort.BOOL, Value.of(false), List.of());

    /** The operands of a quantifier and of SET_OF are its variable and its body. */
    enum Kind {
        LITERAL,
        APPLICATION,
        NOT,
        AND,
        OR,
        FORALL,
        EXISTS,
        EQUAL,
        AT_MOST,
        PLUS,
        MINUS,
        TIMES,
        QUOTIENT,
        IF,
        MEMBER,
        SET_OF,
        SIZE;

        @SuppressWarnings("EnumOrdinal") // Any distinct bits would do.
        private final int bit = 1 << ordinal();
    }

    private final Kind kind;
    private final Sort sort;

    /** The {@link Value} of a literal, or the {@link Symbol} of an application. */
    private final Object head;

    private final List<Term> operands;
    private final int hash;

    /** One bit for each kind that occurs in this term. */
    private final int kinds;

    private Term(Kind kind, Sort sort, Object head, List<Term> operands) {
        this.kind = kind;
        this.sort = sort;
        this.head = head;
        this.operands = List.copyOf(operands);
        hash = Objects.hash(kind.bit, head, this.operands);
        int all = kind.bit;
        for (Term operand : operands) {
            all |= operand.kinds;
        }
        kinds = all;
    }

    private static Term formula(Kind kind, Term... operands) {
        return new Term(kind, Sort.BOOL, null, List.of(operands));
    }

    /** A literal. Only a {@link Structure} has literals of an opaque sort or of a sort of sets. */
    public static Term of(Value value, Sort sort) {
        return value instanceof Value.Bool bool ? of(bool.value()) : new Term(Kind.LITERAL, sort, value, List.of());
    }

    public static Term of(boolean value) {
        return value ? TRUE : FALSE;
    }

    public static Term of(long value) {
        return of(Value.of(value), Sort.INT);
    }

    static Term application(Symbol symbol, List<Term> arguments) {
        return new Term(Kind.APPLICATION, symbol.result(), symbol, arguments);
    }

    public Term not() {
        return switch (expect(Sort.BOOL).kind) {
            case LITERAL -> of(isFalse());
            case NOT -> operand(0);
            case AND -> or(operands.stream().map(Term::not).toList());
            case OR -> and(operands.stream().map(Term::not).toList());
            case FORALL -> formula(Kind.EXISTS, operand(0), operand(1).not());
            case EXISTS -> formula(Kind.FORALL, operand(0), operand(1).not());
            default -> formula(Kind.NOT, this);
        };
    }

    public Term and(Term other) {
        return and(List.of(this, other));
    }

    public Term or(Term other) {
        return or(List.of(this, other));
    }

    public Term implies(Term other) {
        return other.isTrue() ? TRUE : not().or(other);
    }

    public static Term and(List<Term> formulas) {
        return junction(Kind.AND, TRUE, formulas);
    }

    public static Term or(List<Term> formulas) {
        return junction(Kind.OR, FALSE, formulas);
    }

    private static Term junction(Kind kind, Term neutral, List<Term> formulas) {
        Set<Term> all = new LinkedHashSet<>();
        formulas.forEach(each -> all.addAll(each.expect(Sort.BOOL).kind == kind ? each.operands : List.of(each)));
        all.remove(neutral);
        if (all.contains(neutral.not())
                || all.stream().anyMatch(each -> each.kind == Kind.NOT && all.contains(each.operand(0)))) {
            return neutral.not();
        }
        return all.size() > 1
                ? new Term(kind, Sort.BOOL, null, List.copyOf(all))
                : all.stream().findFirst().orElse(neutral);
    }

    /** This formula, for all values of some variables. */
    public Term forAll(List<Term> variables) {
        return bound(Kind.FORALL, variables);
    }

    /** This formula, for some values of some variables. */
    public Term forSome(List<Term> variables) {
        return bound(Kind.EXISTS, variables);
    }

    private Term bound(Kind quantifier, List<Term> variables) {
        Term body = expect(Sort.BOOL);
        for (int i = variables.size() - 1; i >= 0; i--) {
            // No sort is empty, so a variable that does not occur needs no quantifier.
            body = body.contains(variables.get(i)) ? formula(quantifier, variables.get(i), body) : body;
        }
        return body;
    }

    public Term isEqualTo(Term other) {
        other.expect(sort);
        if (equals(other) || (isLiteral() && other.isLiteral())) {
            return of(equals(other));
        } else if (sort == Sort.BOOL && (isLiteral() || other.isLiteral())) {
            return and(other).or(not().and(other.not()));
        }
        return formula(Kind.EQUAL, this, other);
    }

    public Term atMost(Term other) {
        if (areNumbers(other)) {
            return of(number() <= other.number());
        }
        return equals(other) ? TRUE : formula(Kind.AT_MOST, this, other);
    }

    public Term plus(Term other) {
        if (areNumbers(other)) {
            return folded(number() + other.number());
        }
        return equals(of(0)) ? other : other.equals(of(0)) ? this : arithmetic(Kind.PLUS, other);
    }

    public Term minus(Term other) {
        if (areNumbers(other)) {
            return folded(number() - other.number());
        }
        return other.equals(of(0)) ? this : arithmetic(Kind.MINUS, other);
    }

    /** The product. One factor must be a literal. */
    public Term times(Term other) {
        if (areNumbers(other)) {
            return folded(
                    Math.abs((double) number() * other.number()) > 0x1p62 ? Long.MAX_VALUE : number() * other.number());
        } else if (!isLiteral() && !other.isLiteral()) {
            throw new Refusal("the prover multiplies only by a fixed number");
        }
        return arithmetic(Kind.TIMES, other);
    }

    /** The quotient, rounded down. The divisor must be a positive literal. */
    public Term dividedBy(Term other) {
        if (!other.expect(Sort.INT).isLiteral() || other.number() < 1) {
            throw new Refusal("the prover divides only by a fixed positive number");
        }
        return areNumbers(other) ? of(Math.floorDiv(number(), other.number())) : arithmetic(Kind.QUOTIENT, other);
    }

    /** Two numbers within this limit have a sum that does not overflow. */
    private static Term folded(long number) {
        if (Math.abs(number) > Long.MAX_VALUE / 2) {
            throw new Refusal("this number is too large for the prover");
        }
        return of(number);
    }

    private boolean areNumbers(Term other) {
        other.expect(Sort.INT);
        return expect(Sort.INT).isLiteral() && other.isLiteral();
    }

    private Term arithmetic(Kind operator, Term other) {
        return new Term(operator, Sort.INT, null, List.of(this, other));
    }

    /** Whether this is an element of a term of a sort of sets. */
    public Term isIn(Term set) {
        set.expect(sort.sets());
        return isLiteral() && set.head instanceof Value.SetValue known
                ? of(known.elements().contains(value()))
                : formula(Kind.MEMBER, this, set);
    }

    /** The set of the values of a variable for which this formula holds. */
    public Term setOf(Term variable) {
        return new Term(Kind.SET_OF, variable.sort.sets(), null, List.of(variable, expect(Sort.BOOL)));
    }

    /** The number of elements of this set; negative if it is infinite. */
    public Term size() {
        return head instanceof Value.SetValue known
                ? of(known.elements().size())
                : new Term(Kind.SIZE, Sort.INT, null, List.of(this));
    }

    /** Whether the size of a set occurs in this term. */
    public boolean counts() {
        return uses(Kind.SIZE);
    }

    /** One term where this formula holds, and another elsewhere. */
    public Term select(Term yes, Term no) {
        no.expect(yes.sort);
        if (expect(Sort.BOOL).isTrue()) {
            return yes;
        } else if (isFalse() || equates(yes, no)) {
            return no;
        }
        return yes.sort == Sort.BOOL
                ? implies(yes).and(or(no))
                : new Term(Kind.IF, yes.sort, null, List.of(this, yes, no));
    }

    /** Whether two terms are plainly equal where this formula holds, as f(a) and f(b) are where a = b. */
    @SuppressWarnings("ReferenceEquality")
    public boolean equates(Term one, Term other) {
        if (one.equals(other)) {
            return true;
        } else if (kind == Kind.EQUAL && operands.contains(one) && operands.contains(other)) {
            return true;
        }
        return one.kind == Kind.APPLICATION
                && one.head == other.head
                && IntStream.range(0, one.operands.size()).allMatch(i -> equates(one.operand(i), other.operand(i)));
    }

    /** This term with other operands. */
    Term map(UnaryOperator<Term> change) {
        List<Term> all = operands.stream().map(change).toList();
        return switch (kind) {
            case LITERAL -> this;
            case APPLICATION -> application(symbol(), all);
            case NOT -> all.get(0).not();
            case AND -> and(all);
            case OR -> or(all);
            case FORALL, EXISTS -> all.get(1).bound(kind, all.subList(0, 1));
            case EQUAL -> all.get(0).isEqualTo(all.get(1));
            case AT_MOST -> all.get(0).atMost(all.get(1));
            case PLUS -> all.get(0).plus(all.get(1));
            case MINUS -> all.get(0).minus(all.get(1));
            case TIMES -> all.get(0).times(all.get(1));
            case QUOTIENT -> all.get(0).dividedBy(all.get(1));
            case SET_OF -> all.get(1).setOf(all.get(0));
            case SIZE -> all.get(0).size();
            case IF -> all.get(0).select(all.get(1), all.get(2));
            case MEMBER -> all.get(0).isIn(all.get(1));
        };
    }

    /** The body of this quantifier, for a term in which no bound variable occurs. */
    Term instance(Term value) {
        return operand(1).replaced(operand(0), value);
    }

    private Term replaced(Term variable, Term value) {
        if (equals(variable)) {
            return value;
        }
        boolean isShadowed = binds() && operand(0).equals(variable);
        return isShadowed || !contains(variable) ? this : map(each -> each.replaced(variable, value));
    }

    boolean binds() {
        return isQuantifier() || kind == Kind.SET_OF;
    }

    /** Whether z3 can take this term as it is. */
    boolean isGround() {
        return !uses(Kind.FORALL) && !uses(Kind.EXISTS) && !uses(Kind.SET_OF);
    }

    boolean isQuantifier() {
        return kind == Kind.FORALL || kind == Kind.EXISTS;
    }

    /** Whether an operator occurs in this term. */
    boolean uses(Kind operator) {
        return (kinds & operator.bit) != 0;
    }

    /** Whether a variable occurs in this term, or is bound in it. */
    @SuppressWarnings("ReferenceEquality")
    public boolean contains(Term variable) {
        for (Term operand : operands) {
            if (operand.contains(variable)) {
                return true;
            }
        }
        return head == variable.head;
    }

    /** Formulas whose conjunction is this one. Conjunctions below "for all" and "implies" are taken apart, too. */
    public List<Term> conjuncts() {
        if (!uses(Kind.AND)) {
            return isTrue() ? List.of() : List.of(this);
        }
        List<Term> all = new ArrayList<>();
        int last = operands.size() - 1;
        switch (kind) {
            case AND -> operands.forEach(each -> all.addAll(each.conjuncts()));
            case FORALL -> operand(1).conjuncts().forEach(each -> all.add(each.forAll(operands.subList(0, 1))));
            case OR -> {
                // Each copy of an existential quantifier would bring the solver witnesses of its own.
                Term premises = or(operands.subList(0, last));
                (premises.uses(Kind.EXISTS)
                                ? List.of(operand(last))
                                : operand(last).conjuncts())
                        .forEach(each -> all.add(premises.or(each)));
            }
            default -> all.add(this);
        }
        all.removeIf(Term::isTrue);
        return all;
    }

    /**
     * This term.
     *
     * @throws Refusal if it cannot have this sort
     */
    public Term expect(Sort expected) {
        if (!sort.join(expected)) {
            throw new Refusal("the prover needs " + expected + " here, but this is " + sort);
        }
        return this;
    }

    public boolean isLiteral() {
        return kind == Kind.LITERAL;
    }

    public boolean isTrue() {
        return equals(TRUE);
    }

    public boolean isFalse() {
        return equals(FALSE);
    }

    /** The value of a literal. */
    public Value value() {
        return (Value) head;
    }

    /** The value of a literal integer. */
    public long number() {
        return ((Value.Int) head).value();
    }

    /** The function of an application, or the variable. */
    public Symbol symbol() {
        return (Symbol) head;
    }

    /** An object that is equal for two applications of the same function, which may be membership or size. */
    Object function() {
        return kind == Kind.APPLICATION
                ? head
                : List.of(kind.bit, operand(operands.size() - 1).sort.key());
    }

    /** An object that is equal for terms that differ only in the names of their bound variables. */
    Object form() {
        return form(List.of());
    }

    private Object form(List<Term> bound) {
        if (binds()) {
            List<Term> inner = new ArrayList<>(bound);
            inner.add(operand(0));
            return List.of(kind, operand(0).sort.key(), operand(1).form(inner));
        } else if (operands.isEmpty()) {
            return bound.contains(this) ? (Object) bound.lastIndexOf(this) : this;
        }
        return List.of(
                head == null ? kind : head,
                operands.stream().map(each -> each.form(bound)).toList());
    }

    public Sort sort() {
        return sort;
    }

    Kind kind() {
        return kind;
    }

    List<Term> operands() {
        return operands;
    }

    Term operand(int index) {
        return operands.get(index);
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Term term
                        && hash == term.hash
                        && kind == term.kind
                        && Objects.equals(head, term.head)
                        && operands.equals(term.operands));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
