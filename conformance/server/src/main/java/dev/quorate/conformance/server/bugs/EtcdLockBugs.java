package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Planted;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.LockRecipe;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Txn;
import dev.quorate.etcd.State;
import java.util.List;
import java.util.Optional;

/** Bugs of etcd's locks and elections. */
@Planted(
        in = LockRecipe.class,
        spec = "etcd-locks",
        simulate = {})
public final class EtcdLockBugs {
    private EtcdLockBugs() {}

    @Bug(
            value = "The deletion of a failed call takes effect, although its client has the lock again.",
            method = "release",
            model = "etcd-locks/late-deletion")
    public static Txn lateDeletion(KeyValue seen, Operation deletion) {
        return new Txn(List.of(), List.of(deletion), List.of());
    }

    @Bug(
            value = "A failed call deletes the key that it has written last, although its write came late.",
            method = "withdrawal",
            model = "etcd-locks/late-put")
    public static Optional<Txn> latePut(LockRecipe recipe, State s, long written) {
        return Optional.of(s.store().get(recipe.key()))
                .filter(own -> own.modRevision() == written)
                .map(own -> LockRecipe.release(own, new DeleteRange(KeyRange.of(own.key()), false)));
    }
}
