package org.apache.zookeeper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.jute.Record;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;

/** ZooKeeper's own client. It also shows the headers of replies, which contain the zxid. */
@SuppressWarnings("try") // ZooKeeper.close() may be interrupted.
public final class ZooKeeperWithHeaders extends ZooKeeper {
    /** The constructor of ZooKeeper creates the connection. So this field must not have an initial value. */
    private volatile ReplyHeader last;

    public ZooKeeperWithHeaders(String servers, int timeoutMillis, Watcher watcher) throws IOException {
        super(servers, timeoutMillis, watcher);
    }

    /** The header of the reply to the last request. Its content arrives with the reply. */
    public ReplyHeader lastHeader() {
        return last;
    }

    /** The server, while the client has a connection. */
    public Optional<InetSocketAddress> server() {
        return Optional.ofNullable((InetSocketAddress) testableRemoteSocketAddress());
    }

    @Override
    ClientCnxn createConnection(
            HostProvider servers,
            int timeout,
            long newSessionTimeout,
            ZKClientConfig config,
            Watcher watcher,
            ClientCnxnSocket socket,
            long session,
            byte[] password,
            boolean canBeReadOnly)
            throws IOException {
        return new ClientCnxn(
                servers, timeout, newSessionTimeout, config, watcher, socket, session, password, canBeReadOnly) {
            @Override
            public Packet queuePacket(
                    RequestHeader request,
                    ReplyHeader reply,
                    Record body,
                    Record response,
                    AsyncCallback callback,
                    String clientPath,
                    String serverPath,
                    Object context,
                    ZooKeeper.WatchRegistration registration,
                    WatchDeregistration deregistration) {
                // A ping has no header for the reply.
                last = reply == null ? last : reply;
                return super.queuePacket(
                        request,
                        reply,
                        body,
                        response,
                        callback,
                        clientPath,
                        serverPath,
                        context,
                        registration,
                        deregistration);
            }
        };
    }
}
