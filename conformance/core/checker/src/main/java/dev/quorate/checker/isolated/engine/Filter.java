package dev.quorate.checker.isolated.engine;

import tlc2.tool.TLCState;
import tlc2.value.impl.Value;

/**
 * Leaves out the elements of a set that cannot matter to an expression, whatever the state. For
 * {@code {m \in msgs : m.type = "1b" /\ m.bal > maxBal[a]}}, these are the messages of other types. The expression then
 * depends only on the other elements, which far more states have in common. Thread-safe.
 */
final class Filter {
    private final SetTable sets;
    private final Test test;

    /** For each member of a set, whether it may matter. */
    private final Slots<Boolean> matters = new Slots<>();

    /** Tells whether the expression has the same result with and without an element. */
    interface Test {
        boolean ignores(Value element, TLCState before, TLCState after);
    }

    Filter(SetTable sets, Test test) {
        this.sets = sets;
        this.test = test;
    }

    /** The elements of a set that may matter, or the arguments of a function. It is a number of the table of domains. */
    int of(Worker worker, int set) {
        int[] members = sets.members(set);
        int[] kept = worker.buffer(members.length);
        int length = 0;
        for (int member : members) {
            Boolean known = matters.get(member);
            if (known == null ? learn(worker, member) : known) {
                kept[length++] = sets.keyOf(member);
            }
        }
        return sets.domains().number(kept, length);
    }

    /** Only one worker decides, so the answer never changes. */
    private synchronized boolean learn(Worker worker, int member) {
        if (matters.get(member) == null) {
            Value element = sets.domains().elements.value(sets.keyOf(member));
            matters.set(
                    member,
                    !worker.blindfold()
                            .evaluate((before, after) -> test.ignores(element, before, after))
                            .orElse(false));
        }
        return matters.get(member);
    }
}
