package dev.quorate.server.grpc;

import static java.util.Objects.requireNonNull;

import com.google.common.base.CharMatcher;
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
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A call that has come by gRPC. */
final class GrpcCall implements Call {
    /** A call is not {@link #isReady ready} while this much waits for the client. */
    private static final int QUEUED_BYTES = 512 << 10;

    /** In a crowd that is short of memory, a stream may ask for more only while less than this waits. */
    private static final int CROWDED_BYTES = 16 << 10;

    /** The memory of a queued message, besides its bytes. */
    static final int MESSAGE_BYTES = 512;

    /** The memory of a call itself. */
    private static final int CALL_BYTES = 4 << 10;

    /** That has room for this many headers. */
    private static final int USUAL_HEADERS = 8;

    /** A call may always hold this much for requests, and for answers. So an open stream can keep a few leases alive. */
    private static final int FEW_BYTES = 2 << 10;

    /** Each further piece of a request counts as a whole frame, because even a short one needs a buffer. */
    private static final int PIECE_BYTES = 16 << 10;

    private static final int RETRY_MILLIS = 50;

    /** How much of a request may stay after the end of its call. */
    private static final int LATE_BYTES = 1 << 10;

    /** The memory of a header, besides its characters. */
    private static final int HEADER_BYTES = 64;

    private final GrpcServer server;

    @SuppressWarnings("NullAway.Init") // Set in begin.
    private Metadata headers;

    private final long since = System.nanoTime();

    /** Null until the call begins. No request is read before that. */
    @SuppressWarnings("NullAway.Init") // Set in begin.
    private Method<?> method;

    /** Null again when the call is complete. It has some of the headers, and the whole connection. */
    private @Nullable ServerCall<?, MessageLite> call;

    @SuppressWarnings("NullAway.Init") // Set in begin.
    private Events<?> listener;

    @SuppressWarnings("NullAway.Init") // Set in begin.
    private Channel connection;

    @SuppressWarnings("NullAway.Init") // Set in begin.
    private ConnectionTurns turns;

    @SuppressWarnings("NullAway.Init") // Set in begin.
    private SharedMemory.Account memory;

    @SuppressWarnings("NullAway.Init") // Set in begin.
    private SharedMemory.Account ofWatches;

    private long held;

    /** The memory of the messages that were sent since the client has last had all of them. */
    private long queued;

    /** Whether somebody was told that the call is not ready. */
    private boolean isAwaited;

    private boolean isRetrying;

    /** The memory of the request that is arriving. */
    private long requestBytes;

    /** The steps that wait for their turn. They hold their requests, so the memory counts until they have run. */
    private int waitingSteps;

    private boolean isComplete;
    private boolean hasSentHeaders;
    private boolean hasEnded;

    GrpcCall(GrpcServer server) {
        this.server = server;
    }

    <Q extends Message> ServerCall.Listener<InputStream> begin(
            Method<Q> called, ServerCall<InputStream, MessageLite> begun, Metadata sent, Channel on) {
        headers = sent;
        method = called;
        call = begun;
        connection = on;
        turns = ConnectionTurns.of(on);
        memory = (called.isLasting() ? server.streams : server.requests).open(on);
        ofWatches = server.watches.open(on);
        // The library does not say when a message leaves. With this threshold, it says when all have left.
        call.setOnReadyThreshold(1);
        Events<Q> events = new Events<>(called);
        listener = events;
        attempt(() -> {
            server.hold(memory, bytes(begun, headers));
            events.receiver = called.begin().apply(this);
        });
        if (hasEnded) {
            server.crowd.count(on.eventLoop());
        }
        begun.request(Integer.MAX_VALUE);
        return events;
    }

    /** The memory of a call with these headers. */
    private static long bytes(ServerCall<?, ?> call, Metadata headers) {
        String text = headers.toString();
        long further = Math.max(0, CharMatcher.is('=').countIn(text) - USUAL_HEADERS);
        return CALL_BYTES
                + HEADER_BYTES * further
                + 2L * (text.length() + String.valueOf(call.getAuthority()).length());
    }

    /** The library's call. Only for a call that has begun and is not complete. */
    private ServerCall<?, MessageLite> call() {
        return requireNonNull(call);
    }

    /** A part of a request has arrived. */
    void arrived(long bytes) {
        long counted = requestBytes == 0 ? bytes : Math.max(bytes, PIECE_BYTES);
        requestBytes += counted;
        attempt(() -> hold(counted));
        // The library goes on gathering a request until the end of its call has left, after this turn at best.
        if (hasEnded && requestBytes > LATE_BYTES) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("the request is too large")
                    .asRuntimeException();
        }
    }

    @Override
    public void hold(long bytes) {
        if (!hasEnded) {
            server.hold(memory, Math.max(FEW_BYTES, held + bytes) - Math.max(FEW_BYTES, held));
            held += bytes;
        }
    }

    @Override
    public void holdForWatches(long bytes) {
        if (!hasEnded) {
            try {
                server.hold(ofWatches, bytes);
            } catch (StatusException full) {
                server.crowd.count(connection.eventLoop());

                throw full;
            }
        }
    }

    private final class Events<Q extends Message> extends ServerCall.Listener<InputStream> {
        private final Method<Q> called;
        private Receiver<Q> receiver = refused -> {};
        private boolean hasMessage;

        /** The frame in which the last message has ended. The library keeps it if it has a byte of the next one. */
        private int frameBytes;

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
                    hold(bytes + MESSAGE_BYTES);
                    requestBytes += bytes + MESSAGE_BYTES;
                });
                if (hasMessage && !called.isStream()) {
                    throw new StatusException(Code.INTERNAL, "expected one message, found more");
                }
                hasMessage = true;
                if (called.isStream()) {
                    // Within days, a stream could use up the number that was requested at first.
                    call().request(1);
                    int latest = FrameLimits.latestDataBytes(connection);
                    hold((long) latest - frameBytes);
                    frameBytes = latest;
                }
                // In other calls, a request counts until it is answered.
                long freed = called.isStream() ? requestBytes : 0;
                requestBytes = 0;
                inTurn(() -> {
                    hold(-freed);
                    if (queued > 0 && server.unread.isTight()) {
                        limitAnswers();
                    }
                    receiver.received(request);
                });
            });
            if (hasEnded && !isComplete && queued > 0) {
                countLateFrame();
            }
        }

        /** Requests on a stream are answered even if it is not ready, and one frame can hold a thousand. */
        private void limitAnswers() {
            server.crowd.count(connection.eventLoop());
            if (server.crowd.isFull() && queued > CROWDED_BYTES && !receiver.isUrgent()) {
                throw UnreadAnswers.tooMany();
            }
        }

        /** The end of the call waits behind unread answers, so refusing it has freed nothing. */
        private void countLateFrame() {
            int latest = FrameLimits.latestDataBytes(connection);
            if (latest > Math.max(frameBytes, LATE_BYTES) && !memory.add((long) latest - frameBytes)) {
                server.abort(connection, "it does not read the ends of its calls");
            }
            frameBytes = Math.max(frameBytes, latest);
        }

        private void inTurn(Runnable step) {
            if (receiver.isUrgent()) {
                step.run();
            } else {
                attemptInTurn(() -> unlessEnded(step));
            }
        }

        @Override
        public void onHalfClose() {
            unlessEnded(() -> {
                if (!hasMessage && !called.isStream()) {
                    throw new StatusException(Code.INTERNAL, "expected one message, found none");
                }
                inTurn(receiver::finished);
            });
        }

        @Override
        public void onReady() {
            if (!hasEnded && call().isReady()) {
                queued = 0;
                server.unread.release(GrpcCall.this);
            }
            if (isAwaited && isReady()) {
                isAwaited = false;
                unlessEnded(receiver::ready);
            }
        }

        @Override
        public void onCancel() {
            if (connection.isActive()) {
                server.crowd.count(connection.eventLoop());
            }
            onComplete();
        }

        @Override
        public void onComplete() {
            hasEnded = true;
            isComplete = true;
            releaseIfIdle();
            // A request that waits for the cluster still refers to its call.
            headers = new Metadata();
            call = null;
            server.unread.release(GrpcCall.this);
            receiver.closed();
            receiver = late -> {};
        }
    }

    @Override
    public Object connection() {
        return connection;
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
        if (isComplete) {
            // Nothing would count it while it waits.
            attempt(step);
            return;
        }
        waitingSteps++;
        turns.run(() -> {
            waitingSteps--;
            releaseIfIdle();
            attempt(step);
        });
    }

    private void releaseIfIdle() {
        if (isComplete && waitingSteps == 0) {
            memory.clear();
            ofWatches.clear();
        }
    }

    /** The library reports a closed connection only later. */
    @Override
    public boolean hasEnded() {
        return hasEnded || !connection.isActive();
    }

    @Override
    public boolean isReady() {
        boolean keepsUp = !hasEnded() && queued < (server.unread.isTight() ? FEW_BYTES : QUEUED_BYTES);
        if (keepsUp && !server.unread.stopsStreams()) {
            return true;
        } else if (keepsUp && !isRetrying) {
            // It waits for other calls, so the library will not wake it.
            isRetrying = true;
            var _ = connection.eventLoop().schedule(this::retry, RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
        isAwaited = true;
        return false;
    }

    private void retry() {
        isRetrying = false;
        server.unread.makeRoomForStreams();
        listener.onReady();
    }

    @Override
    public void send(MessageLite message) {
        long bytes = message.getSerializedSize();
        if (hasEnded() || !server.unread.admits(this, bytes, queued < FEW_BYTES)) {
            return;
        } else if (!hasSentHeaders) {
            hasSentHeaders = true;
            call().sendHeaders(new Metadata());
        }
        server.sendOrAbort(connection, () -> call().sendMessage(message));
        if (!hasEnded() && (method.isStream() ? !call().isReady() : bytes > UnreadAnswers.FEW_BYTES)) {
            queued += bytes + MESSAGE_BYTES;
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
            // The call is complete only when the client has read this.
            headers = new Metadata();
            call().close(status, new Metadata());
        }
    }
}
