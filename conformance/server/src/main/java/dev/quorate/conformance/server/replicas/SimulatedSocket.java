package dev.quorate.conformance.server.replicas;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.Consumer;

/** The server's end of a client's connection, without a socket. Only for the server's {@link SimulatedThread}. */
final class SimulatedSocket extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final ChannelConfig config =
            new DefaultChannelConfig(this).setAllocator(new UnpooledByteBufAllocator(false, true));
    private final Consumer<byte[]> written;
    private final Runnable closed;
    private boolean isOpen = true;

    /**
     * @param written receives each packet that the server sends
     * @param closed called when the connection ends
     */
    SimulatedSocket(Consumer<byte[]> written, Runnable closed) {
        super(null);
        this.written = written;
        this.closed = closed;
    }

    /** Bytes have arrived from the client. */
    void arrive(byte[] bytes) {
        if (isOpen) {
            pipeline().fireChannelRead(Unpooled.wrappedBuffer(bytes)).fireChannelReadComplete();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer out) {
        for (Object next = out.current(); next != null; next = out.current()) {
            if (((ByteBuf) next).isReadable()) {
                written.accept(ByteBufUtil.getBytes((ByteBuf) next));
            }
            out.remove();
        }
    }

    @Override
    protected void doClose() {
        isOpen = false;
        closed.run();
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                throw new UnsupportedOperationException();
            }
        };
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return ADDRESS;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return ADDRESS;
    }

    @Override
    protected void doBind(SocketAddress local) {}

    @Override
    protected void doDisconnect() {}

    @Override
    protected void doBeginRead() {}

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
