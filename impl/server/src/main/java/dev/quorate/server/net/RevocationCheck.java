package dev.quorate.server.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Closes the connection of a client with the certificate of a removed server. It belongs right behind the handler for TLS. */
public final class RevocationCheck extends ChannelInboundHandlerAdapter {
    private final Predicate<Set<String>> wasRemoved;
    private final RateLimitedLog log;
    private Optional<CertificateIdentity> owner = Optional.empty();

    /** @param wasRemoved tests the names in a server's certificate */
    public RevocationCheck(Predicate<Set<String>> wasRemoved, RateLimitedLog log) {
        this.wasRemoved = wasRemoved;
        this.log = log;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        // A client that only watches sends nothing.
        Future<?> timer = context.executor().scheduleWithFixedDelay(() -> admits(context), 1, 1, TimeUnit.SECONDS);
        context.channel().closeFuture().addListener(closed -> timer.cancel(false));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws SSLPeerUnverifiedException {
        if (owner.isEmpty()) {
            owner = TlsContext.identity(context.channel());
        }
        if (admits(context)) {
            context.fireChannelRead(message);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    private boolean admits(ChannelHandlerContext context) {
        if (owner.isEmpty()
                || !owner.get().server()
                || !wasRemoved.test(owner.get().names())) {
            return true;
        }
        log.warn(
                "removed",
                "closed a connection with " + owner.get()
                        + ": that server was removed, or this one is new and does not know it");
        NettyChannels.close(context);
        return false;
    }
}
