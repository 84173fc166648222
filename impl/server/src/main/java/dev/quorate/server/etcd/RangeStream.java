package dev.quorate.server.etcd;

import com.google.protobuf.BytesValue;
import dev.quorate.etcd.Bounds;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Reads;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Receiver;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;

/** Sends the keys of a range in parts, as fast as the client reads them. Together, the parts are the answer to {@code Range}. */
final class RangeStream implements Receiver<RangeRequest> {
    private static final int PART_BYTES = 512 << 10;

    private final FrontEnd frontEnd;
    private final Call call;
    private Iterator<KeyValue> rest = Collections.emptyIterator();

    /** The fields that only the last part has. Empty before the read. */
    private Optional<RangeResponse> end = Optional.empty();

    RangeStream(FrontEnd frontEnd, Call call) {
        this.frontEnd = frontEnd;
        this.call = call;
    }

    @Override
    public void received(RangeRequest request) {
        Request.Range range = Messages.request(request);
        RequestChecks.checkValid(range);
        if (range.sorting().comparator().isPresent()
                || !range.modRevision().equals(Bounds.NONE)
                || !range.createRevision().equals(Bounds.NONE)) {
            throw Errors.notSupported("sorting or filtering in RangeStream");
        } else if (request.getSerializable()) {
            begin(range, frontEnd.state());
        } else {
            frontEnd.read(call, state -> begin(range, state));
        }
    }

    private void begin(Request.Range range, State state) {
        Reads.unreadable(state, range.revision()).ifPresent(error -> {
            throw Errors.of(error);
        });
        long revision = range.revision() > 0 ? range.revision() : state.revision();
        long count = state.store().countAt(revision, range.keys());
        long wanted = range.countOnly() ? 0 : range.limit() > 0 ? range.limit() : count;
        rest = state.store()
                .keysAt(revision, range.keys())
                .limit(wanted)
                .map(kv -> range.keysOnly() ? kv.withoutValue() : kv)
                .iterator();
        end = Optional.of(RangeResponse.newBuilder()
                .setHeader(frontEnd.header(state.revision()))
                .setCount(count)
                .setMore(!range.countOnly() && wanted < count)
                .build());
        ready();
    }

    @Override
    public void ready() {
        while (end.isPresent() && call.isReady()) {
            RangeResponse.Builder part = RangeResponse.newBuilder();
            for (long bytes = 0; bytes < PART_BYTES && rest.hasNext(); ) {
                KeyValue kv = rest.next();
                bytes += AnswerBudget.bytes(kv);
                part.addKvs(Messages.message(kv));
            }
            // jetcd has no class for this answer. Its only field is the part.
            call.send(BytesValue.of(
                    (rest.hasNext() ? part : part.mergeFrom(end.get())).build().toByteString()));
            if (!rest.hasNext()) {
                end = Optional.empty();
                call.end();
            }
        }
    }
}
