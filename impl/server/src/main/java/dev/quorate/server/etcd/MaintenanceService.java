package dev.quorate.server.etcd;

import dev.quorate.core.NodeId;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Reads;
import dev.quorate.etcd.State;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.service.ServerView;
import dev.quorate.summary.Hash;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DefragmentResponse;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.HashResponse;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Status.Code;

/** etcd's maintenance API: status, alarms, hashes, backups, and the transfer of the leadership. */
final class MaintenanceService {
    /** The version of etcd whose API this is. kubeadm refuses an earlier one. */
    static final String VERSION = "3.5.24";

    private static final KeyRange ALL = new KeyRange("\0", "\0");

    private final FrontEnd frontEnd;
    private final ServerView view;

    MaintenanceService(FrontEnd frontEnd) {
        this.frontEnd = frontEnd;
        view = frontEnd.view();
    }

    void addTo(Methods methods) {
        methods.add("etcdserverpb.Maintenance/Status", StatusRequest.getDefaultInstance(), this::status)
                .add("etcdserverpb.Maintenance/Alarm", AlarmRequest.getDefaultInstance(), this::alarm)
                .add("etcdserverpb.Maintenance/Defragment", DefragmentRequest.getDefaultInstance(), this::defragment)
                .add("etcdserverpb.Maintenance/Hash", HashRequest.getDefaultInstance(), this::hash)
                .add("etcdserverpb.Maintenance/HashKV", HashKVRequest.getDefaultInstance(), this::hashKeys)
                .add("etcdserverpb.Maintenance/MoveLeader", MoveLeaderRequest.getDefaultInstance(), this::moveLeader)
                .addStream(
                        "etcdserverpb.Maintenance/Snapshot",
                        SnapshotRequest.getDefaultInstance(),
                        call -> new SnapshotStream(frontEnd, call));
    }

    private void status(StatusRequest request, Call call) {
        ReplicaStatus status = view.status();
        call.reply(StatusResponse.newBuilder()
                .setHeader(frontEnd.header())
                .setVersion(VERSION)
                .setDbSize(status.stateBytes())
                .setDbSizeInUse(status.stateBytes())
                .setLeader(status.leader().map(NodeId::name).map(Messages::id).orElse(0L))
                .setRaftIndex(status.lastIndex())
                .setRaftTerm(status.term())
                .setRaftAppliedIndex(status.applied())
                .setIsLearner(view.members().stream()
                        .anyMatch(member -> member.isLearner() && member.name().equals(view.id())))
                .addAllErrors(status.alarms()));
    }

    /** The only alarm is a full store. It ends when keys are deleted and compacted, and cannot be ended otherwise. */
    private void alarm(AlarmRequest request, Call call) {
        if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
            throw Errors.notSupported("raising an alarm by hand");
        }
        AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(frontEnd.header());
        if (frontEnd.isFull() && request.getAlarmValue() <= AlarmType.NOSPACE_VALUE) {
            response.addAlarms(
                    AlarmMember.newBuilder().setMemberID(Messages.id(view.id())).setAlarm(AlarmType.NOSPACE));
        }
        call.reply(response);
    }

    /** There is nothing to do, because the log and its snapshots are compacted all the time. */
    private void defragment(DefragmentRequest request, Call call) {
        call.reply(DefragmentResponse.newBuilder().setHeader(frontEnd.header()));
    }

    private void hash(HashRequest request, Call call) {
        State state = frontEnd.state();
        call.reply(HashResponse.newBuilder()
                .setHeader(frontEnd.header(state.revision()))
                .setHash(Long.hashCode(state.summary().digest())));
    }

    /** Servers with the same keys at a revision have the same hash of it. */
    private void hashKeys(HashKVRequest request, Call call) {
        State state = frontEnd.state();
        Reads.unreadable(state, request.getRevision()).ifPresent(error -> {
            throw Errors.of(error);
        });
        long revision = request.getRevision() > 0 ? request.getRevision() : state.revision();
        frontEnd.aside(call, () -> {
            Hash hash = new Hash(revision);
            state.store()
                    .keysAt(revision, ALL)
                    .forEachOrdered(kv -> hash.add(kv.key())
                            .add(kv.value())
                            .add(kv.modRevision())
                            .add(kv.version())
                            .add(kv.lease()));
            return HashKVResponse.newBuilder()
                    .setHeader(frontEnd.header(state.revision()))
                    .setHash(Long.hashCode(hash.end()))
                    .setCompactRevision(state.store().compacted())
                    .build();
        });
    }

    private void moveLeader(MoveLeaderRequest request, Call call) {
        String name = frontEnd.findMember(request.getTargetID())
                .filter(member -> !member.isLearner())
                .orElseThrow(() -> Errors.of(Code.FAILED_PRECONDITION, "bad leader transferee"))
                .name();
        frontEnd.await(
                view.transfer(name),
                call,
                () -> call.reply(MoveLeaderResponse.newBuilder().setHeader(frontEnd.header())));
    }
}
