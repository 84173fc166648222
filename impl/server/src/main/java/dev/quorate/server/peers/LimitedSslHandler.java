package dev.quorate.server.peers;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.security.ProviderException;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** TLS that limits what the other side can make it compute and store. */
final class LimitedSslHandler extends SslHandler {
    /** Key updates and warnings take time that no other limit sees, and TLS answers the former even if the client does not read. */
    private static final int MAX_BYTES_WITHOUT_DATA = 12 << 10;

    /** A record with one key update, and with the JDK's padding. */
    private static final int KEY_UPDATE_BYTES = 43;

    /** A client also gets session tickets, which contain whole chains of certificates. */
    private static final int MAX_TICKET_BYTES = 48 << 10;

    /** A handshake has a few. But anybody may send warnings without end, and each takes time. */
    private static final int MAX_HANDSHAKE_RECORDS = 100;

    /** One record can hold hundreds of hellos. */
    private static final int MAX_HANDSHAKE_BYTES = 48 << 10;

    /** Netty reads a connection 16 times in a row. With one byte in each record, the others would wait for seconds. */
    private static final int MANY_RECORDS_IN_A_READ = 256;

    /** With its header and tag, a record then fits into a pooled buffer of 16 kB. The next size is a quarter larger. */
    private static final int RECORD_DATA_BYTES = (16 << 10) - 128;

    private final KeyLimit keys = new KeyLimit();
    private final int ticketBytes;
    private int handshakeRecords;
    private int handshakeBytes;
    private int bytesWithoutData;
    private int recordsInRead;
    private boolean hadData;

    LimitedSslHandler(SSLEngine engine) {
        super(engine);
        setCumulator(NettyChannels::cumulate);
        setWrapDataSize(RECORD_DATA_BYTES);
        ticketBytes = engine.getUseClientMode() ? MAX_TICKET_BYTES : 0;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        context.pipeline().addAfter(context.name(), null, new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext behind, Object data) {
                hadData = true;
                bytesWithoutData -= keys.excuse() ? KEY_UPDATE_BYTES : 0;
                // The application may have ciphers of its own.
                keys.end();
                behind.fireChannelRead(data);
            }
        });
        super.handlerAdded(context);
    }

    /** Called for each record. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {
        boolean isEstablished = handshakeFuture().isSuccess();
        int unread = in.readableBytes();
        // After a close_notify, TLS would let all further bytes pile up.
        if (hasWastedTooMuch() || (isEstablished && engine().isInboundDone())) {
            in.skipBytes(unread);
            NettyChannels.abort(context.channel());
            return;
        }
        recordsInRead++;
        hadData = false;
        keys.begin();
        try {
            super.decode(context, in, out);
        } catch (ProviderException e) {
            throw new SSLException(e.getMessage(), e);
        } finally {
            keys.end();
        }
        int wasted = hadData ? 0 : unread - in.readableBytes();
        if (isEstablished) {
            bytesWithoutData += wasted;
        } else if (wasted > 0) {
            handshakeRecords++;
            handshakeBytes += wasted;
        }
    }

    private boolean hasWastedTooMuch() {
        return keys.isExceeded()
                || handshakeRecords > MAX_HANDSHAKE_RECORDS
                || handshakeBytes > MAX_HANDSHAKE_BYTES
                || bytesWithoutData > MAX_BYTES_WITHOUT_DATA + ticketBytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        recordsInRead = 0;
        super.channelRead(context, bytes);
        if (recordsInRead > MANY_RECORDS_IN_A_READ) {
            context.channel()
                    .config()
                    .<MaxMessagesRecvByteBufAllocator>getRecvByteBufAllocator()
                    .maxMessagesPerRead(1);
        }
    }
}
