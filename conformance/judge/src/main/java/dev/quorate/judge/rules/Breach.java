package dev.quorate.judge.rules;

import java.io.Serial;
import java.util.Locale;

/** A node has broken a rule. A monitor throws this if its state no longer means anything. */
public final class Breach extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final transient Rule rule;
    private final String pattern;
    private final transient Object[] values;

    Breach(Rule rule, String pattern, Object[] values) {
        super(null, null, false, false);
        this.rule = rule;
        this.pattern = pattern;
        this.values = values;
    }

    /** The rule that was broken. */
    public Rule rule() {
        return rule;
    }

    /** The message without its values. Breaches with the same pattern break the rule in the same way. */
    public String pattern() {
        return pattern;
    }

    @Override
    public String getMessage() {
        return String.format(Locale.ROOT, pattern, values);
    }
}
