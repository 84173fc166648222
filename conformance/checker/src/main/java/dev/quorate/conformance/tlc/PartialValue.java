package dev.quorate.conformance.tlc;

import static dev.quorate.conformance.tlc.SpecActions.is;

import dev.quorate.conformance.value.Likeness;
import dev.quorate.conformance.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.SymbolNode;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;

/**
 * What a log says about a value: all of it, some of its parts, or nothing.
 *
 * @param whole the value as the log writes it, if the log has all of it
 * @param parts the known parts of a record, sequence or function, by the texts of their keys
 */
public record PartialValue(Optional<Value> whole, Map<String, PartialValue> parts) {
    /** Fits every value. */
    public static final PartialValue UNKNOWN = new PartialValue(Optional.empty(), Map.of());

    /** A value that the log has in full. */
    public static PartialValue of(Value value) {
        Map<String, PartialValue> parts = new HashMap<>();
        if (value.isFunction()) {
            Likeness.byText(value).forEach((key, part) -> parts.put(key, of(part)));
        }
        return new PartialValue(Optional.of(value), parts);
    }

    /** A value of which one part is known. */
    static PartialValue with(String key, PartialValue part) {
        return part.isUnknown() ? UNKNOWN : new PartialValue(Optional.empty(), Map.of(key, part));
    }

    boolean isUnknown() {
        return whole.isEmpty() && parts.isEmpty();
    }

    PartialValue part(String key) {
        return parts.getOrDefault(key, UNKNOWN);
    }

    /** Adds what another source says. If they disagree, the result fits more than both do, but never less. */
    public PartialValue and(PartialValue other) {
        if (whole.isPresent() || other.whole.isPresent()) {
            return whole.isPresent() ? this : other;
        }
        Map<String, PartialValue> both = new HashMap<>(parts);
        other.parts.forEach((key, part) -> both.merge(key, part, PartialValue::and));
        return new PartialValue(Optional.empty(), both);
    }

    /** Whether it may be a function with exactly these keys. */
    boolean mayHave(Set<String> keys) {
        return whole.isPresent()
                ? whole.get().isFunction() && keys.equals(parts.keySet())
                : keys.containsAll(parts.keySet());
    }

    /** Texts that are among the {@link Likeness#leaves} of each value that fits. */
    Stream<String> leaves() {
        return whole.isPresent()
                ? Likeness.leaves(whole.get()).stream()
                : parts.values().stream().flatMap(PartialValue::leaves);
    }

    /** Whether one of TLC's values agrees with all that is known. */
    boolean fits(Object value) {
        if (isUnknown()) {
            return true;
        } else if (value instanceof RecordValue record) {
            // Most sets of messages hold records, and most of these differ in their first fields.
            int known = 0;
            for (int i = 0; i < record.names.length; i++) {
                PartialValue field = part(record.names[i].toString());
                if (!field.fits(record.values[i])) {
                    return false;
                }
                known += field.isUnknown() ? 0 : 1;
            }
            if (whole.isEmpty()) {
                return known == parts.size();
            }
        }
        return fits(TlcValues.toValue(TlcMaker.whole(value, null)));
    }

    private boolean fits(Value value) {
        if (whole.isPresent()) {
            return Likeness.fits(value, whole.get());
        }
        Map<String, Value> actual = value.isFunction() ? Likeness.byText(value) : Map.of();
        return parts.entrySet().stream()
                .allMatch(part ->
                        actual.containsKey(part.getKey()) && part.getValue().fits(actual.get(part.getKey())));
    }

    /**
     * Notes what follows for the names in an expression that has this value. It understands literals, names, records,
     * tuples and their fields. From other expressions, it concludes nothing.
     *
     * @param meaning what TLC has for a constant or a definition, after the configuration; null if that is not known
     * @return false if the expression cannot have this value
     */
    boolean assign(SemanticNode expression, Function<SymbolNode, Object> meaning, Map<SymbolNode, PartialValue> known) {
        if (isUnknown()) {
            return true;
        }
        if (!(expression instanceof OpApplNode application)) {
            return key(expression).map(literal -> fits(Value.of(literal))).orElse(true);
        }
        ExprOrOpArgNode[] operands = application.getArgs();
        if (application.getOperator() instanceof FormalParamNode name && operands.length == 0) {
            known.merge(name, this, PartialValue::and);
            return true;
        } else if (is(application, "$RcdSelect", "$FcnApply")) {
            return key(operands[1])
                    .map(key -> with(key, this).assign(operands[0], meaning, known))
                    .orElse(true);
        } else if (is(application, "$Tuple", "$RcdConstructor")) {
            Map<String, SemanticNode> fields = fields(application);
            return mayHave(fields.keySet())
                    && fields.keySet().stream().allMatch(key -> part(key).assign(fields.get(key), meaning, known));
        }
        Object operator = meaning.apply(application.getOperator());
        if (operator instanceof OpDefNode definition && definition.getBody() != null && !definition.getInRecursive()) {
            return assign(definition, operands, meaning, known);
        }
        boolean isSimple = operator instanceof IntValue
                || operator instanceof StringValue
                || operator instanceof ModelValue
                || operator instanceof BoolValue;
        return operands.length > 0 || !isSimple || fits(operator);
    }

    private boolean assign(
            OpDefNode definition,
            SemanticNode[] arguments,
            Function<SymbolNode, Object> meaning,
            Map<SymbolNode, PartialValue> known) {
        Map<SymbolNode, PartialValue> inside = new HashMap<>();
        boolean isPossible = assign(definition.getBody(), meaning, inside);
        for (int i = 0; i < arguments.length; i++) {
            PartialValue argument = inside.remove(definition.getParams()[i]);
            isPossible &= argument == null || argument.assign(arguments[i], meaning, known);
        }
        // A definition under LET may use the names around it.
        inside.forEach((name, value) -> known.merge(name, value, PartialValue::and));
        return isPossible;
    }

    /** The parts of a tuple or a record, by the texts of their keys. */
    private static Map<String, SemanticNode> fields(OpApplNode constructor) {
        Map<String, SemanticNode> fields = new HashMap<>();
        for (ExprOrOpArgNode operand : constructor.getArgs()) {
            if (is(constructor, "$Tuple")) {
                fields.put(Integer.toString(fields.size() + 1), operand);
            } else {
                ExprOrOpArgNode[] pair = ((OpApplNode) operand).getArgs();
                fields.put(key(pair[0]).orElseThrow(), pair[1]);
            }
        }
        return fields;
    }

    /** The text of a key that is written as a literal. */
    static Optional<String> key(SemanticNode literal) {
        if (literal instanceof StringNode string) {
            return Optional.of(string.getRep().toString());
        }
        return literal instanceof NumeralNode number ? Optional.of(Integer.toString(number.val())) : Optional.empty();
    }

    @Override
    public String toString() {
        return whole.map(Value::toString).orElseGet(parts::toString);
    }
}
