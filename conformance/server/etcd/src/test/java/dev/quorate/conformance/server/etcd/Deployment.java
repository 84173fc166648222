package dev.quorate.conformance.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Event.EventType;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KVGrpc.KVBlockingStub;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseGrpc.LeaseBlockingStub;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A server, and what it answers to a list of requests, in a form that does not depend on the server. Before each list, all
 * keys and leases are deleted. Revisions in requests are relative to the newest one, and revisions in replies to the first
 * of the list.
 */
final class Deployment {
    /** A revision that is further from 0 than this is not relative. */
    static final long FAR = 1 << 30;

    private final Channel channel;
    private final KVBlockingStub store;
    private final LeaseBlockingStub leases;
    private WatchStream watches;
    private long revision;

    /** etcd 3.4.23 loses the deletions of a revision when it compacts up to that revision (its issue 18089). */
    private final Set<Long> compacted;

    /** @param compacted the revisions that earlier lists have compacted at this server; a watch may begin at one */
    Deployment(Channel channel, Set<Long> compacted) {
        this.compacted = compacted;
        this.channel = channel;
        store = KVGrpc.newBlockingStub(channel);
        leases = LeaseGrpc.newBlockingStub(channel);
    }

    /** Sends requests. Returns the replies, and after them the events of each watch. */
    List<String> run(List<Message> requests) throws InterruptedException {
        for (long lease : RandomRequests.LEASES) {
            answer(LeaseRevokeRequest.newBuilder().setID(lease).build(), 0);
        }
        deleteAll();
        long first = revision;
        List<String> seen = new ArrayList<>();
        try (WatchStream stream = new WatchStream(channel)) {
            watches = stream;
            for (Message request : requests) {
                seen.add(answer(request, first));
            }
            settle();
            watches.watches().values().removeIf(watch -> !WatchStream.canBeAwaited(watch));
            watches.watches().forEach((id, watch) -> {
                watch.events().stream()
                        .filter(event -> event.getType() != EventType.DELETE
                                || !compacted.contains(event.getKv().getModRevision()))
                        .forEach(event -> seen.add("watch " + id + ": " + Messages.describe(event, first)));
                watch.end().ifPresent(end -> seen.add("watch " + id + " ended: " + Messages.describe(end, first)));
            });
        }
        return seen;
    }

    private String answer(Message relative, long first) throws InterruptedException {
        if ((relative instanceof CompactionRequest || relative instanceof WatchCancelRequest)
                && !watches.watches().isEmpty()) {
            // Otherwise it depends on chance whether a watch reports an event before.
            settle();
        }
        Message request = Messages.mapRevisions(relative, this::absolute);
        try {
            Message reply = send(request);
            revision = Math.max(revision, Messages.revision(reply));
            return Messages.describe(reply, first);
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() + ": " + e.getStatus().getDescription();
        }
    }

    private long absolute(long offset) {
        return offset < -FAR || offset > FAR ? offset : Math.max(1, revision + offset % 10);
    }

    /** Ends a lease at once, unless it is one of the usual ones. It could expire, or have a random number. */
    private Message grant(LeaseGrantRequest grant) {
        LeaseGrantResponse reply = leases.leaseGrant(grant);
        if (!RandomRequests.LEASES.contains(grant.getID()) || reply.getTTL() < RandomRequests.HOUR_SECONDS) {
            var _ = leases.leaseRevoke(
                    LeaseRevokeRequest.newBuilder().setID(reply.getID()).build());
        }
        return reply.toBuilder()
                .setID(grant.getID())
                .setError("lives for " + reply.getTTL())
                .build();
    }

    private Message send(Message request) throws InterruptedException {
        if (request instanceof RangeRequest range) {
            return store.range(range);
        } else if (request instanceof PutRequest put) {
            return store.put(put);
        } else if (request instanceof DeleteRangeRequest delete) {
            return store.deleteRange(delete);
        } else if (request instanceof TxnRequest transaction) {
            return store.txn(transaction);
        } else if (request instanceof CompactionRequest compaction) {
            Message reply = store.compact(compaction);
            compacted.add(compaction.getRevision());
            return reply;
        } else if (request instanceof LeaseGrantRequest grant) {
            return grant(grant);
        } else if (request instanceof LeaseRevokeRequest revoke) {
            return leases.leaseRevoke(revoke);
        } else if (request instanceof LeaseTimeToLiveRequest ask) {
            LeaseTimeToLiveResponse reply = leases.leaseTimeToLive(ask);
            // etcd lists the keys in random order.
            return reply.toBuilder()
                    .clearKeys()
                    .addAllKeys(reply.getKeysList().stream()
                            .sorted(ByteString.unsignedLexicographicalComparator())
                            .toList())
                    .build();
        } else if (request instanceof WatchCreateRequest create) {
            return watches.create(create);
        }
        watches.cancel(((WatchCancelRequest) request).getWatchId());
        return request;
    }

    private void deleteAll() {
        revision = store.deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(WatchStream.ALL)
                        .setRangeEnd(WatchStream.ALL)
                        .build())
                .getHeader()
                .getRevision();
    }

    /** Changes all keys, so that each watch has something to report, and waits until it does. */
    private void settle() throws InterruptedException {
        putAll();
        deleteAll();
        long deleted = revision;
        putAll();
        watches.await(WatchStream::canBeAwaited, revision, deleted);
    }

    private void putAll() {
        TxnRequest.Builder all = TxnRequest.newBuilder();
        for (String key : RandomRequests.KEYS) {
            all.addSuccess(
                    RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))));
        }
        revision = store.txn(all.build()).getHeader().getRevision();
    }
}
