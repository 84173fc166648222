package dev.quorate.server.peers;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.BadPaddingException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** A server's side of TLS, which limits what the other side can make it compute and store. */
final class AcceptingSslHandler extends SslHandler {
    private static final int MAX_WAITING = 256;

    /** Netty goes on reading while a handshake waits. Before an answer, a client of gRPC sends half of this at most. */
    private static final int MAX_WAITING_BYTES = 128 << 10;

    /** Key updates and warnings take time that no other limit sees, and TLS answers the former even if the client does not read. */
    private static final int MAX_RECORDS_WITHOUT_DATA = 500;

    /** A handshake has a few. But anybody may send warnings without end, and each takes time. */
    private static final int MAX_HANDSHAKE_RECORDS = 100;

    /** One record can hold hundreds of hellos, or thousands of key updates.  */
    private static final int MAX_HANDSHAKE_BYTES = 48 << 10;

    private static final int MAX_BYTES_A_MINUTE = 8 << 10;

    /** The first bytes of an encrypted record, and its greatest length (RFC 8446, 5.2). */
    private static final int ENCRYPTED = 0x170303;

    private static final int MAX_RECORD_BYTES = (16 << 10) + 256;

    /** Enough to close a connection. All clients may have one certificate. */
    private static final int FREE_BYTES = 256;

    private static final Executor THREAD = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            new DefaultThreadFactory("quorate-handshakes", true),
            (task, pool) -> {
                throw new RejectedExecutionException("too many handshakes are waiting");
            });

    private final LoadingCache<Certificate, AtomicLong> accounts;

    /** The bytes without data, during the handshake and after it. */
    private long handshakeBytes;

    private long laterBytes;
    private int recordsWithoutData;
    private boolean hadData;

    /** Null during the handshake. */
    private Certificate certificate;

    AcceptingSslHandler(SSLEngine engine, Executor handshakes, LoadingCache<Certificate, AtomicLong> accounts) {
        super(engine, handshakes);
        this.accounts = accounts;
    }

    /**
     * Counts the bytes without data of each certificate for a minute. A record's cost shows only afterwards, so a limit for each
     * connection would not stop a client that opens many.
     */
    static LoadingCache<Certificate, AtomicLong> accounts() {
        return CacheBuilder.newBuilder()
                .expireAfterWrite(Duration.ofMinutes(1))
                .build(CacheLoader.from(() -> new AtomicLong()));
    }

    /**
     * Computes a handshake on another thread. Each takes milliseconds, and beginning one needs no certificate. On the replica's
     * thread, a few hundred of them would depose a leader.
     */
    static Executor background(Channel channel) {
        return task -> THREAD.execute(() -> {
            // A task holds the engine's lock, which closing needs, too.
            if (channel.isActive()) {
                task.run();
            }
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        context.pipeline().addAfter(context.name(), null, new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext behind, Object data) {
                hadData = true;
                behind.fireChannelRead(data);
            }
        });
        super.handlerAdded(context);
    }

    /** Called for each record. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {

        if (certificate == null && handshakeFuture().isSuccess()) {
            certificate = engine().getSession().getPeerCertificates()[0];
        }
        int unread = in.readableBytes();
        // After a close_notify, TLS would let all further bytes pile up.
        if (hasWastedTooMuch() || (certificate != null && engine().isInboundDone())) {
            in.skipBytes(unread);
            NettyChannels.abort(context.channel());
            return;
        }
        hadData = false;
        int length = encryptedLength(in);
        try {
            super.decode(context, in, out);
        } catch (SSLException e) {
            // The error may be at the very end of the record. But damage on the way is not the owner's fault.
            if (length <= MAX_RECORD_BYTES && !(e.getCause() instanceof BadPaddingException)) {
                wasted(length);
            }
            in.skipBytes(in.readableBytes());
            throw e;
        }
        if (!hadData && in.readableBytes() < unread) {
            wasted(unread - in.readableBytes());
        }
    }

    /** The length of the next record; 0 if that is not encrypted. */
    private static int encryptedLength(ByteBuf in) {
        int at = in.readerIndex();
        return in.readableBytes() >= 5 && in.getMedium(at) == ENCRYPTED ? in.getUnsignedShort(at + 3) : 0;
    }

    private void wasted(int bytes) {
        recordsWithoutData++;
        if (certificate == null) {
            handshakeBytes += bytes;
            return;
        }
        laterBytes += bytes;
        if (laterBytes > FREE_BYTES) {
            accounts.getUnchecked(certificate).addAndGet(bytes);
        }
    }

    private boolean hasWastedTooMuch() {
        if (certificate == null) {
            return recordsWithoutData > MAX_HANDSHAKE_RECORDS || handshakeBytes > MAX_HANDSHAKE_BYTES;
        }
        AtomicLong account = accounts.size() == 0 ? null : accounts.getIfPresent(certificate);
        return recordsWithoutData > MAX_RECORDS_WITHOUT_DATA || (account != null && account.get() > MAX_BYTES_A_MINUTE);
    }

    /** A task may fail after its connection has ended. Netty would log that with a stack trace. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) throws Exception {
        if (!context.isRemoved()) {
            super.exceptionCaught(context, cause);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        super.channelRead(context, bytes);
        if (!handshakeFuture().isDone() && actualReadableBytes() > MAX_WAITING_BYTES) {
            NettyChannels.close(context);
        }
    }
}
