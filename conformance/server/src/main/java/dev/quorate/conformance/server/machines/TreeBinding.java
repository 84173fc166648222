package dev.quorate.conformance.server.machines;

import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.binding.SpecValue;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.StateMachine;
import dev.quorate.zookeeper.StateMachine.Applied;
import java.util.Comparator;
import java.util.List;

/** Binds {@link StateMachine} to {@code MCTree.tla}. */
public final class TreeBinding extends MachineBinding {

    public TreeBinding() {
        super("tree", StateMachine.class, List.of("OpenSession", "MoveSession", "CloseSession", "Write"), List.of());
    }

    @Override
    public void take(Value value, Constants constants, Step step) {
        SpecValue event = new SpecValue(value);
        if (event.text("type").equals("Init")) {
            step.given(event.only("type"), event.get("after").value());
            step.compare("state", SpecTree.state(event.get("after")), StateMachine.initial());
            return;
        }
        step.given(event.get("transaction").value(), event.get("before").value());
        Answer answer = SpecTree.answer(event.get("answer"));
        step.covers(answer.getClass().getSimpleName());
        Applied applied =
                StateMachine.apply(SpecTree.state(event.get("before")), SpecTree.transaction(event.get("transaction")));
        step.compare("answer", answer, SpecTree.firstError(applied.outcome().answer()));
        step.compare(
                "changes",
                inOrder(SpecTree.changes(event.elements("changes"))),
                inOrder(applied.outcome().changes()));
        step.compare("state", SpecTree.state(event.get("after")), applied.state());
    }

    /** The spec leaves open in which order the end of a session deletes znodes. */
    private static List<Change> inOrder(List<Change> changes) {
        return changes.stream()
                .sorted(Comparator.comparing(Change::path).thenComparing(Change::kind))
                .toList();
    }
}
