package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.values.Heap;
import dev.quorate.checker.compiler.values.Kind;
import dev.quorate.checker.compiler.values.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code {x \in S : P}} or {@code [x \in S |-> e]}, for the case that S is huge. The value is then a
 * description, which keeps all that the body reads. The body runs later, as a program of its own.
 */
final class DeferredBody implements Heap.Deferred {
    private final Term loop;
    private final Program parent;
    private List<Slot> kept = List.of();
    private @Nullable Program program;
    private int number;

    DeferredBody(Term loop, Program parent) {
        this.loop = loop;
        this.parent = parent;
    }

    /** The description for a set, with the values of the machine's frame. */
    int describe(Machine machine, int set) {
        prepare();
        Values values = machine.values;
        int start = values.height();
        values.push(set);
        values.push(Values.small(number));
        for (Slot slot : kept) {
            values.push(machine.frame[parent.indexOf(slot)]);
        }
        return values.make(loop.op == Op.FILTER ? Kind.FILTER : Kind.LAMBDA, start);
    }

    private synchronized Program prepare() {
        if (program == null) {
            Term body = loop.operands.getLast();
            kept = body.reads().without(loop.slots).slots().stream()
                    .filter(slot -> slot.kind != Slot.Kind.MARK)
                    .toList();
            program = parent.another(body);
            number = parent.heap.addDeferred(this);
        }
        return program;
    }

    @Override
    public int at(Values values, int description, int x) {
        Machine machine = prepare().newMachine(values);
        // A new interpreter would never come to report its work.
        machine.program.spent(1);
        for (int i = 0; i < kept.size(); i++) {
            machine.bind(kept.get(i), values.part(description, i + 2));
        }
        machine.bind(loop.slots.getFirst(), x);
        return machine.run(0);
    }
}
