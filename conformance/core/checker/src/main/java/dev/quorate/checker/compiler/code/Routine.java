package dev.quorate.checker.compiler.code;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An operator that is called, and not inlined: a recursive one, or a large one. It can read the slots around it. */
public final class Routine {
    final List<Slot> parameters;
    final Slot self;
    private @Nullable Term body;
    private Reads reads = Reads.NOTHING;
    private boolean isRecursive;

    public Routine(String name, List<Slot> parameters) {
        this.parameters = parameters;
        self = new Slot(Slot.Kind.ROUTINE, name, -1, this);
    }

    public List<Slot> parameters() {
        return parameters;
    }

    /** The body is set later, because it may call the routine. */
    public void finish(Term term) {
        Reads all = term.reads();
        isRecursive = all.has(Slot.Kind.ROUTINE);
        reads = all.without(parameters).without(List.of(self));
        body = term;
    }

    boolean isFinished() {
        return body != null;
    }

    /** Whether it may be called while it runs. */
    boolean isRecursive() {
        return isRecursive;
    }

    Term body() {
        return Objects.requireNonNull(body);
    }

    Reads reads() {
        return reads;
    }
}
