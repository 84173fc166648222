package tlc2.value.impl;

/** A value that reports every look at it. Model values ask it whether it equals them; see {@code TlcPatches}. */
public interface Hidden {
    @Override
    boolean equals(Object other);

    int compareTo(Object other);

    /** Corrects the answer of a model value, which considers itself unequal to all other types of values. */
    static boolean equalsModelValue(boolean answer, Value model, Object other) {
        return other instanceof Hidden hidden ? hidden.equals(model) : answer;
    }

    /** The same for the order of values. */
    static int compareToModelValue(int answer, Value model, Object other) {
        return other instanceof Hidden hidden ? -hidden.compareTo(model) : answer;
    }
}
