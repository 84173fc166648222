package dev.quorate.server.grpc;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.quorate.server.grpc.Methods.Method;
import dev.quorate.server.peers.CertificateIdentity;
import dev.quorate.server.peers.SharedMemory;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.netty.channel.Channel;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** A call that has come by gRPC. */
final class GrpcCall implements Call {
    /** A call is not {@link #isReady ready} while this much waits for the client. */
    private static final int LONG_QUEUE = 64 << 10;

    /** The same if there are so many streams that long queues would take too much memory. */
    private static final int SHORT_QUEUE = 256;

    /** The memory of a queued message, besides its bytes. */
    private static final int MESSAGE_BYTES = 512;

    /** The memory of a long queue that is full of the shortest messages. */
    private static final int LONG_QUEUE_BYTES = 8 * LONG_QUEUE;

    /** The memory of a call itself, with a short queue. */
    private static final int CALL_BYTES = 4 << 10;

    /** The requests of the library's own services only name a service. */
    private static final int LIBRARY_BYTES = 1 << 10;

    private final GrpcServer server;
    private Metadata headers;
    private final long since = System.nanoTime();

    /** Null until the call begins, and so for ever if the library serves it. */
    private ServerCall<?, MessageLite> call;

    private Method<?> method;
    private Channel connection;

    private ConnectionTurns turns;
    private SharedMemory.Account ofCall;
    private SharedMemory.Account ofRequests;
    private SharedMemory.Account ofWatches;
    private int queue = SHORT_QUEUE;

    /** The size of a request until it is answered. In a stream, until it is complete. */
    private long requestBytes;

    private boolean hasSentHeaders;
    private boolean hasEnded;

    GrpcCall(GrpcServer server, Metadata headers) {
        this.server = server;
        this.headers = headers;
    }

    <Q extends Message> ServerCall.Listener<InputStream> begin(
            Method<Q> called, ServerCall<InputStream, MessageLite> begun, Channel on) {
        method = called;
        call = begun;
        connection = on;
        turns = ConnectionTurns.of(on);
        ofCall = (called.isStream() ? server.streams : server.requests).open(on);
        ofRequests = server.requests.open(on);
        ofWatches = server.watches.open(on);
        if (called.isStream() && server.queueBytes >= LONG_QUEUE_BYTES) {
            queue = LONG_QUEUE;
            server.queueBytes -= LONG_QUEUE_BYTES;
        }
        call.setOnReadyThreshold(queue);
        Events<Q> events = new Events<>(called);
        attempt(() -> {
            server.hold(ofCall, bytes(headers));
            events.receiver = called.begin().apply(this);
        });
        // A stream gets its next message when the last has had its turn. In another call, a second one is an error.
        call.request(called.isStream() ? 1 : 2);
        return events;
    }

    /** The memory of a call with these headers. */
    static long bytes(Metadata headers) {
        return CALL_BYTES + 2L * headers.toString().length();
    }

    /** A part of a request has arrived. */
    void arrived(long bytes) {
        if (call == null && bytes > LIBRARY_BYTES - requestBytes) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("the request is too large")
                    .asRuntimeException();
        }
        requestBytes += bytes;
        if (call != null) {
            attempt(() -> hold(bytes));
        }
    }

    @Override
    public void hold(long bytes) {
        if (!hasEnded) {
            server.hold(ofRequests, bytes);
        }
    }

    @Override
    public void holdForWatches(long bytes) {
        if (!hasEnded) {
            server.hold(ofWatches, bytes);
        }
    }

    private final class Events<Q extends Message> extends ServerCall.Listener<InputStream> {
        private final Method<Q> called;
        private Receiver<Q> receiver = refused -> {};
        private boolean hasMessage;

        Events(Method<Q> called) {
            this.called = called;
        }

        private void unlessEnded(Runnable step) {
            if (!hasEnded()) {
                attempt(step);
            }
        }

        @Override
        public void onMessage(InputStream message) {
            unlessEnded(() -> {
                Q request = Marshalling.parse(message, called, bytes -> {
                    hold(bytes);
                    requestBytes += bytes;
                });
                if (hasMessage && !called.isStream()) {
                    throw new StatusException(Code.INTERNAL, "expected one message, found more");
                }
                hasMessage = true;
                turns.run(() -> unlessEnded(() -> deliver(request)));
            });
        }

        private void deliver(Q request) {
            receiver.received(request);
            if (called.isStream()) {
                hold(-requestBytes);
                requestBytes = 0;
                call.request(1);
            }
        }

        @Override
        public void onHalfClose() {
            unlessEnded(() -> {
                if (!hasMessage && !called.isStream()) {
                    throw new StatusException(Code.INTERNAL, "expected one message, found none");
                }
                turns.run(() -> unlessEnded(receiver::finished));
            });
        }

        @Override
        public void onReady() {
            if (isReady()) {
                server.unread.release(GrpcCall.this);
            }
            unlessEnded(receiver::ready);
        }

        @Override
        public void onCancel() {
            onComplete();
        }

        @Override
        public void onComplete() {
            hasEnded = true;
            // Steps that wait for their turn still hold their requests.
            turns.run(() -> List.of(ofCall, ofRequests, ofWatches).forEach(SharedMemory.Account::clear));
            // A request that waits for the cluster still refers to its call.
            headers = new Metadata();
            server.queueBytes += queue == LONG_QUEUE ? LONG_QUEUE_BYTES : 0;
            server.unread.release(GrpcCall.this);
            receiver.closed();
        }
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)));
    }

    @Override
    public Optional<CertificateIdentity> certificate() {
        return GrpcServer.certificate(connection);
    }

    @Override
    public void attempt(Runnable step) {
        server.attempt(this, step);
    }

    @Override
    public void attemptInTurn(Runnable step) {
        turns.run(() -> attempt(step));
    }

    /** The library reports a closed connection only later. */
    @Override
    public boolean hasEnded() {
        return hasEnded || !connection.isActive();
    }

    @Override
    public boolean isReady() {
        return !hasEnded() && call.isReady();
    }

    @Override
    public void send(MessageLite message) {
        long bytes = message.getSerializedSize();
        if (hasEnded() || !server.unread.admits(this, bytes)) {
            return;
        } else if (!hasSentHeaders) {
            hasSentHeaders = true;
            call.sendHeaders(new Metadata());
        }
        call.sendMessage(message);
        if (!hasEnded && (method.isStream() ? !call.isReady() : bytes > UnreadAnswers.FEW_BYTES)) {
            // The library does not say when a stream's messages leave. So they count only while the stream is full.
            server.unread.add(this, connection, bytes + MESSAGE_BYTES);
        }
    }

    /** Other threads may call this, too. */
    @Override
    public void reply(MessageLite message) {
        if (connection.eventLoop().inEventLoop()) {
            Call.super.reply(message);
        } else {
            connection.eventLoop().execute(() -> reply(message));
        }
    }

    @Override
    public void end() {
        end(Status.OK);
    }

    @Override
    public void fail(StatusException why) {
        end(why.status().toStatus().withDescription(why.getMessage()));
    }

    private void end(Status status) {
        if (!hasEnded) {
            hasEnded = true;
            if (!method.isStream()) {
                server.meter.ended(method.path(), status.isOk(), System.nanoTime() - since);
            }
            call.close(status, new Metadata());
        }
    }
}
