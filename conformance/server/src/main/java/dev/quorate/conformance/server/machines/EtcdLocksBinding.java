package dev.quorate.conformance.server.machines;

import dev.quorate.checker.value.Value;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Leases;
import dev.quorate.etcd.LockRecipe;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Store;
import dev.quorate.etcd.Submission;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.binding.SpecValue;
import java.util.List;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Binds {@link LockRecipe} to {@code MCEtcdLocks.tla}. Its requests run on the real store. A client's number is its lease. */
public final class EtcdLocksBinding extends MachineBinding {
    private static final String NAME = "lock";

    public EtcdLocksBinding() {
        super(
                "etcd-locks",
                LockRecipe.class,
                List.of("Commit", "Look", "Withdraw"),
                List.of("Init", "Lock", "Unlock", "Close", "TryRelease", "Expire"));
    }

    @Override
    public void take(Value value, Constants constants, Step step) {
        SpecValue event = new SpecValue(value);
        SpecValue given = event.get("given");
        step.given(event.only("type"), given.value());
        LockRecipe recipe = new LockRecipe(NAME, given.number("client"));
        State s = state(given.elements("keys"), given.number("revision"));
        long written = given.number("written");
        switch (event.text("type")) {
            case "Look" -> {
                step.covers(!event.isTrue("isQueued") ? "lost" : event.isTrue("hasPredecessor") ? "waits" : "granted");
                step.compare("isQueued", event.isTrue("isQueued"), recipe.isQueued(s, written));
                step.compare(
                        "hasPredecessor",
                        event.isTrue("hasPredecessor"),
                        recipe.predecessor(s).isPresent());
            }
            case "Withdraw" -> {
                String request = event.get("request").text("type");
                step.covers(request);
                step.compare(
                        "withdraws",
                        request.equals("Delete"),
                        recipe.withdrawal(s, written).isPresent());
            }
            case "Commit" -> commit(event, s, request(event, recipe, written), step);
            default -> throw new IllegalArgumentException("unknown event of the spec: " + event.text("type"));
        }
    }

    private static Request request(SpecValue event, LockRecipe recipe, long written) {
        if (event.get("request").text("type").equals("Put")) {
            return recipe.put("");
        }
        State seen = state(event.elements("seen"), event.get("request").number("mod"));
        return event.text("call").equals("Lock")
                ? recipe.withdrawal(seen, written).orElseThrow()
                : LockRecipe.release(
                        seen.store().get(recipe.key()), new Request.DeleteRange(KeyRange.of(recipe.key()), false));
    }

    private static void commit(SpecValue event, State s, Request request, Step step) {
        Leases leases =
                event.isTrue("hasLease") ? Leases.NONE.grant(event.get("given").number("client"), 1) : Leases.NONE;
        StateMachine.Applied next = StateMachine.apply(s.with(leases), new Submission(0, 0, request));
        boolean succeeds = next.answer() instanceof Answer.Executed txn
                ? txn.succeeded()
                : next.answer() instanceof Answer.Written;
        step.covers(event.text("call") + " " + event.get("request").text("type") + (succeeds ? "" : " fails"));
        step.compare("succeeds", event.isTrue("succeeds"), succeeds);
        step.compare("keys", withoutVersions(state(event.elements("after"), 0)), withoutVersions(next.state()));
    }

    private static List<KeyValue> withoutVersions(State s) {
        return s.store().keys().values().stream()
                .map(kv -> new KeyValue(kv.key(), kv.value(), kv.createRevision(), kv.modRevision(), 1, kv.lease()))
                .toList();
    }

    private static State state(List<SpecValue> byClient, long revision) {
        PSortedMap<String, KeyValue> keys = TreePMap.empty();
        for (int client = 1; client <= byClient.size(); client++) {
            SpecValue key = byClient.get(client - 1);
            String name = NAME + "/" + client;
            if (key.number("create") > 0) {
                keys = keys.plus(name, new KeyValue(name, "", key.number("create"), key.number("mod"), 1, client));
            }
        }
        return new State(Store.of(keys, List.of(), revision), Leases.NONE, State.INITIAL.connections());
    }
}
