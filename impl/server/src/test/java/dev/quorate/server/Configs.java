package dev.quorate.server;

import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.net.Tls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Variations of a server's configuration that only tests need. */
public final class Configs {
    private Configs() {}

    /** A copy with mutual TLS on the port for other servers and operators. */
    public static ServerConfig withTls(ServerConfig config, Tls files) {
        return with(config, Optional.of(files), config.etcd(), config.http());
    }

    /** A copy with status and metrics pages on a free port. */
    static ServerConfig withHttp(ServerConfig config) {
        return withHttp(config, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    static ServerConfig withHttp(ServerConfig config, InetSocketAddress address) {
        return with(config, config.tls(), config.etcd(), Optional.of(address));
    }

    static ServerConfig withEtcd(ServerConfig config, EtcdPort.Config port) {
        return with(config, config.tls(), Optional.of(port), config.http());
    }

    private static ServerConfig with(
            ServerConfig c, Optional<Tls> tls, Optional<EtcdPort.Config> etcd, Optional<InetSocketAddress> http) {
        return new ServerConfig(
                c.id(),
                c.cluster(),
                c.members(),
                c.data(),
                c.protocol(),
                c.bind(),
                tls,
                c.zookeeper(),
                etcd,
                http,
                c.replica(),
                c.tracing());
    }
}
