package dev.quorate.suite.machines;

import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.binding.SpecValue;
import dev.quorate.kv.Answer;
import dev.quorate.kv.Entry.Restore;
import dev.quorate.kv.State;
import dev.quorate.kv.StateMachine;
import dev.quorate.kv.StateMachine.Applied;
import java.util.List;

/** Binds {@link StateMachine} to the steps of a replica in {@code MCSessions.tla}. */
public final class SessionsBinding extends MachineBinding {

    public SessionsBinding() {
        super("sessions", StateMachine.class, List.of("Apply", "Restart", "Restore"), List.of("Commit"));
    }

    @Override
    public void take(Value value, Constants constants, Step step) {
        SpecValue event = new SpecValue(value);
        step.given(event.only("type", "command"), event.get("before").value());
        StateMachine machine = new StateMachine(constants.number("MaxSessions", 0));
        State before = SpecStates.state(event.get("before").value());
        State after = SpecStates.state(event.get("after").value());
        switch (event.text("type")) {
            case "Init", "Restart" -> step.compare("state", after, machine.initial());
            case "Restore" ->
                step.compare(
                        "state",
                        after,
                        machine.apply(machine.initial(), new Restore(before).command())
                                .state());
            case "Apply" -> {
                Answer answer = SpecStates.answer(event.get("answer").value());
                step.covers(answer.getClass().getSimpleName());
                Applied applied = machine.apply(
                        before, SpecStates.command(event.get("command").value()));
                step.compare("answer", answer, applied.answer());
                step.compare("state", after, applied.state());
                List<Command> commands = event.elements("applied").stream()
                        .map(command -> SpecStates.command(command.value()))
                        .toList();
                step.compare("condensed", after, machine.applyAll(machine.initial(), machine.condense(commands)));
            }
            default -> throw new IllegalArgumentException("unknown event of the spec: " + event.text("type"));
        }
    }
}
