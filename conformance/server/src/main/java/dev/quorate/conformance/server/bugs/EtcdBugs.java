package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.etcd.Answer.Done;
import dev.quorate.etcd.Connections;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Request.Expire;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.StateMachine.Applied;
import dev.quorate.etcd.Store;
import dev.quorate.etcd.Transaction;
import java.util.List;

/** Bugs of etcd's keys and leases. */
@Planted(
        in = StateMachine.class,
        spec = "etcd",
        simulate = {})
public final class EtcdBugs {
    private EtcdBugs() {}

    @Bug(
            value = "A compaction forgets a deletion of its own revision. A watch that starts there misses it.",
            method = "compact",
            in = Store.class,
            model = "etcd/lost-deletion",
            seen = {
                "etcd-io/etcd#18089 a watch drops an event when a deletion is compacted",
                "etcd-io/etcd#19179 a delete event is missing in a watch from the compacted revision"
            })
    public static Store lostDeletion(Original<Store> compact, Store store, long revision) {
        Store compacted = compact.call(revision);
        List<Event> kept = compacted.events().stream()
                .filter(event -> event.revision() > revision || event.now().exists() || revision == store.revision())
                .toList();
        return Store.of(compacted.keys(), kept, revision);
    }

    @Bug(
            value = "An old leader ends a lease that the new one has kept alive.",
            method = "expire",
            model = "etcd/old-keeper",
            seen = "etcd-io/etcd#15247 leases are revoked by a leader that has been replaced")
    public static Applied oldKeeper(Original<Applied> expire, State s, Expire request) {
        return expire.call(s, new Expire(request.lease(), s.leases().keeper()));
    }

    @Bug(value = "A put raises the version of its key by two.", method = "put", in = Transaction.class)
    public static Applied skippedVersion(Original<Applied> put, State s, Put request) {
        Applied applied = put.call(s, request);
        KeyValue kv = applied.state().store().get(request.key());
        return new Applied(
                s.with(new KeyValue(
                        kv.key(), kv.value(), kv.createRevision(), kv.modRevision(), kv.version() + 1, kv.lease())),
                applied.answer());
    }

    @Bug(value = "A lease ends, but its keys stay.", method = "revoke", model = "etcd/forgotten-keys")
    public static Applied forgottenKeys(Original<Applied> revoke, State s, long id) {
        return s.leases().get(id).isPresent()
                ? new Applied(s.with(s.leases().end(id)), new Done(s.revision()))
                : revoke.call(s, id);
    }

    @Bug(
            value = "A request may overtake an earlier one of the same server, and be executed twice.",
            method = "isNext",
            in = Connections.class,
            model = "etcd/overtaken")
    public static boolean overtaken(Connections connections, long connection, long number) {
        return true;
    }
}
