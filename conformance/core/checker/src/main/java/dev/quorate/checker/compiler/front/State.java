package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.front.Meaning.InstanceVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The slots of one state. */
final class State {
    /** Those of the root module's variables, and then those of instances that an ENABLED has needed. */
    final List<Slot> slots;

    final Slot level;
    private final @Nullable Scope enabledIn;
    private final Map<InstanceVariable, Slot> own = new HashMap<>();

    State(List<Slot> slots, Slot level) {
        this(slots, level, null);
    }

    private State(List<Slot> slots, Slot level, @Nullable Scope enabledIn) {
        this.slots = new ArrayList<>(slots);
        this.level = level;
        this.enabledIn = enabledIn;
    }

    /** A state that exists only inside an ENABLED or a composition of actions, which is written in this scope. */
    static State fresh(List<String> variables, Slot level, Scope scope) {
        List<Slot> slots =
                variables.stream().map(name -> new Slot(Slot.Kind.OPEN, name)).toList();
        return new State(slots, level, scope);
    }

    /** Whether the variable has a slot of its own here, whatever replaces it. */
    boolean quantifies(InstanceVariable variable) {
        return enabledIn != null && enabledIn.find(variable.name) == variable;
    }

    Slot slotOf(InstanceVariable variable) {
        return own.computeIfAbsent(variable, _ -> {
            slots.add(new Slot(Slot.Kind.OPEN, variable.name.name()));
            return slots.getLast();
        });
    }
}
