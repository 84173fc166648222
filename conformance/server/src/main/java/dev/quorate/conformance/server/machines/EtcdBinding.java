package dev.quorate.conformance.server.machines;

import dev.quorate.checker.value.Value;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.StateMachine.Applied;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.binding.SpecValue;
import java.util.List;

/** Binds {@link StateMachine} to {@code MCEtcd.tla}. */
public final class EtcdBinding extends MachineBinding {

    public EtcdBinding() {
        super(
                "etcd",
                StateMachine.class,
                List.of(
                        "Put",
                        "DeleteRange",
                        "Range",
                        "Txn",
                        "Compact",
                        "Grant",
                        "Revoke",
                        "KeepLeases",
                        "Expire",
                        "Open"),
                List.of());
    }

    @Override
    public void take(Value value, Constants constants, Step step) {
        SpecValue event = new SpecValue(value);
        if (event.text("type").equals("Init")) {
            step.given(event.only("type"), event.get("after").value());
            step.compare("state", SpecStore.state(event.get("after")), StateMachine.initial());
            return;
        } else if (event.text("type").equals("Restored")) {
            step.given(event.only("type"), event.get("after").value());
            step.compare(
                    "revision",
                    event.number("revision"),
                    SpecStore.state(event.get("after")).revision());
            return;
        }
        SpecValue submission = event.get("submission");
        step.given(
                submission.get("request").with(submission.only("connection", "number")),
                event.get("before").value());
        Answer answer = SpecStore.answer(event.get("answer"));
        step.covers(answer.getClass().getSimpleName());
        Applied applied = StateMachine.apply(SpecStore.state(event.get("before")), SpecStore.submission(submission));
        step.compare("answer", answer, applied.answer());
        step.compare("state", SpecStore.state(event.get("after")), applied.state());
    }
}
