package dev.quorate.prover.spec;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The part of TLA+ that the prover knows, with the names that TLC's parser uses. Other operators are rewritten. */
public enum Operator {
    /** Anything else. It is refused when its value is needed. */
    UNKNOWN,
    /** This and the next two serve only to take a temporal formula apart; see {@link Behaviour}. */
    ALWAYS("[]"),
    LIVENESS("<>", "~>"),
    FAIRNESS("$WF", "$SF"),
    /** {@code [A]_v}. The operands are A, v and {@code UNCHANGED v}. */
    STUTTERING,

    LITERAL,
    VARIABLE,
    /** A constant of the spec, or a hidden definition. The operands are its arguments. */
    CONSTANT,
    /** A name that a quantifier or the like binds. */
    BOUND,
    /** The use of a definition. The operand is its body, with the arguments put in. */
    DEFINITION,
    /** The second operand, which has a meaning only where the first one holds: an arm of a CASE. */
    PROVIDED,
    /** Like IF, but part of a CASE. */
    CASE,
    IF("$IfThenElse"),
    PRIME("'"),
    NOT("\\lnot"),
    AND("$ConjList", "\\land"),
    OR("$DisjList", "\\lor"),
    EQUAL("="),

    AT_MOST("\\leq"),
    PLUS("+"),
    MINUS("-"),
    TIMES("*"),
    QUOTIENT("\\div"),
    REMAINDER("%"),

    CARDINALITY("Cardinality"),
    /** {@code 2 * Cardinality(first) > Cardinality(second)}. */
    MAJORITY,
    /** {@code Cardinality(operand) <= 1}. */
    AT_MOST_ONE,

    IS_FINITE("IsFiniteSet"),

    BOOLEANS("BOOLEAN"),
    NATURALS("Nat"),
    INTEGERS("Int"),
    RANGE(".."),
    SET("$SetEnumerate"),
    IN("\\in"),
    SUBSET_OF("\\subseteq"),
    UNION("\\union"),
    INTERSECTION("\\intersect"),
    DIFFERENCE("\\"),
    SUBSETS("SUBSET"),
    FLATTEN("UNION"),
    FUNCTIONS("$SetOfFcns"),
    SEQUENCES("Seq"),
    PRODUCT("$CartesianProd"),
    /** The operands are the name of a field, its set, the next name, and so on. */
    RECORDS("$SetOfRcds"),

    /** The operands are the name of a field, its value, the next name, and so on. */
    RECORD("$RcdConstructor"),
    TUPLE("$Tuple"),
    APPLY("$FcnApply", "$RcdSelect"),
    DOMAIN("DOMAIN"),
    /** The operands are a function, one argument, and the new value there. */
    EXCEPT,
    LENGTH("Len"),
    CONCATENATION("\\o"),
    SUBSEQUENCE("SubSeq"),

    // The operands of these are a bound name, its set, and a body.
    FORALL("$BoundedForall"),
    EXISTS("$BoundedExists"),
    CHOOSE("$BoundedChoose"),
    FILTER("$SubsetOf"),
    MAP("$SetOfAll"),
    FUNCTION("$FcnConstructor", "$NonRecursiveFcnSpec");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> names;

    Operator(String... names) {
        this.names = List.of(names);
    }

    /** The operator that TLC's parser calls so. */
    public static Optional<Operator> named(String name) {
        return Arrays.stream(values()).filter(each -> each.names.contains(name)).findFirst();
    }

    /** Whether it binds a name. */
    public boolean binds() {
        return compareTo(FORALL) >= 0;
    }
}
