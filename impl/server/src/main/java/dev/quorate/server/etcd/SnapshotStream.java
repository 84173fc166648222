package dev.quorate.server.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.etcd.State;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Receiver;
import dev.quorate.server.service.Backup;
import dev.quorate.server.service.BackupStream;
import dev.quorate.server.storage.DiskException;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Status.Code;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends a {@link Backup} to a client of etcd. It contains all writes that were acknowledged before the request. */
final class SnapshotStream implements Receiver<SnapshotRequest> {

    private final FrontEnd frontEnd;
    private final Call call;

    private Optional<BackupStream> backup = Optional.empty();
    private ResponseHeader header = ResponseHeader.getDefaultInstance();
    private boolean isAsked;
    private boolean isFetching;
    private boolean isClosed;

    SnapshotStream(FrontEnd frontEnd, Call call) {
        this.frontEnd = frontEnd;
        this.call = call;
    }

    @Override
    public void received(SnapshotRequest request) {
        if (isAsked) {
            throw Errors.of(Code.INTERNAL, "expected one message, found more");
        } else if (!frontEnd.hasLeader()) {
            // etcdctl would repeat the call for ever after the usual "no leader".
            throw Errors.of(Code.FAILED_PRECONDITION, "no leader, so no backup. " + DiskException.LOST_MAJORITY);
        }
        isAsked = true;
        frontEnd.read(call, this::begin);
    }

    private void begin(State state) {
        if (isClosed) {
            return;
        }
        header = frontEnd.header(state.revision());
        backup = Optional.of(frontEnd.backUp(state));

        ready();
    }

    @Override
    public void ready() {
        if (backup.isPresent() && !isFetching && call.isReady()) {
            isFetching = true;
            CompletableFuture<byte[]> piece = backup.get().next().copy();
            frontEnd.await(piece, call, () -> send(piece.join()));
        }
    }

    private void send(byte[] piece) {
        if (piece.length == 0) {
            call.end();
            return;
        }
        call.send(SnapshotResponse.newBuilder()
                .setHeader(header)
                .setBlob(ByteString.copyFrom(piece))
                .build());
        isFetching = false;
        ready();
    }

    @Override
    public void closed() {
        isClosed = true;

        backup.ifPresent(BackupStream::close);
    }
}
