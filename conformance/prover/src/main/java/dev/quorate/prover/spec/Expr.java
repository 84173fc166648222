package dev.quorate.prover.spec;

import dev.quorate.checker.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A TLA+ expression without LET, INSTANCE and parameters. Expressions share their parts, and are compared by identity. */
public final class Expr {
    private final Operator operator;
    private final Value label;
    private final List<Expr> operands;
    private final String place;
    private final Set<Expr> free = new HashSet<>();
    private final Set<Operator> uses = new HashSet<>();

    /**
     * An expression.
     *
     * @param label the value of a literal; else the name, as a string
     * @param place the file, line and column
     */
    public Expr(Operator operator, Value label, List<Expr> operands, String place) {
        this.operator = operator;
        this.label = label;
        this.operands = List.copyOf(operands);
        this.place = place;
        uses.add(operator);
        for (Expr operand : operands) {
            free.addAll(operand.free);
            uses.addAll(operand.uses);
        }
        if (operator == Operator.BOUND) {
            free.add(this);
        } else if (operator.binds()) {
            free.remove(operands.get(0));
        }
    }

    /** The last part of a name such as {@code Rules!Vote}. */
    public static String withoutInstance(String name) {
        return name.substring(name.lastIndexOf('!') + 1);
    }

    /** The conjunction of some formulas. */
    public static Expr and(List<Expr> formulas, String place) {
        return new Expr(Operator.AND, Value.of(""), formulas, place);
    }

    public Operator operator() {
        return operator;
    }

    public boolean is(Operator expected) {
        return operator == expected;
    }

    /** The value of a literal. */
    public Value value() {
        return label;
    }

    /** The name of a variable, a constant or a definition; the text of a string. */
    public String name() {
        return ((Value.Str) label).value();
    }

    public List<Expr> operands() {
        return operands;
    }

    public Expr operand(int index) {
        return operands.get(index);
    }

    /** The file, line and column. */
    public String place() {
        return place;
    }

    /** Whether the value depends on a bound name. */
    public boolean dependsOn(Expr bound) {
        return free.contains(bound);
    }

    /** Whether an operator occurs anywhere in this expression. */
    public boolean uses(Operator part) {
        return uses.contains(part);
    }

    /** The outermost parts of this expression that have an operator. */
    public Stream<Expr> all(Operator part) {
        return is(part)
                ? Stream.of(this)
                : operands.stream().filter(each -> each.uses(part)).flatMap(each -> each.all(part));
    }

    /** This expression without the names of definitions around it. */
    public Expr body() {
        return is(Operator.DEFINITION) ? operand(0).body() : this;
    }

    /** The operands of this conjunction and of the conjunctions in it. Definitions stay whole. */
    public List<Expr> conjuncts() {
        return is(Operator.AND)
                ? operands.stream().flatMap(each -> each.conjuncts().stream()).toList()
                : List.of(this);
    }
}
