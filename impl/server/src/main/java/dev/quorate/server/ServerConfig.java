package dev.quorate.server;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.NodeId;
import dev.quorate.server.backup.ClusterKind;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.members.Roster;
import dev.quorate.server.net.Tls;
import dev.quorate.server.operators.Access;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.server.service.ClientMachine;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.server.zookeeper.TreeMachine;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The configuration of one server.
 *
 * @param id the id of this server, one of the members
 * @param cluster the cluster's name; the same for all its servers and clients
 * @param members the servers with which the cluster begins, and the addresses that other servers and clients use. A
 *     server that joins later lists itself, too. Later changes are remembered in the data folder
 * @param data the folder for this server's data
 * @param protocol one of {@link SupportedProtocols#names}
 * @param bind the address to listen on
 * @param tls the TLS files; without them, anybody who can reach the port can use the server
 * @param zookeeper the port for ZooKeeper's clients, if the cluster keeps their tree
 * @param etcd the port for etcd's clients, if the cluster keeps their keys and leases
 * @param http the address for the status and metrics pages; port 0 picks a free one
 * @param replica the limits of the replica
 * @param tracing records what the replica does
 */
public record ServerConfig(
        NodeId id,
        String cluster,
        Map<NodeId, InetSocketAddress> members,
        Path data,
        String protocol,
        InetSocketAddress bind,
        Optional<Tls> tls,
        Optional<ClientPort.Config> zookeeper,
        Optional<EtcdPort.Config> etcd,
        Optional<InetSocketAddress> http,
        ReplicaOptions replica,
        Tracing tracing) {
    public ServerConfig {
        if (!members.containsKey(id)) {
            throw new UsageException(
                    "server " + id + " is not in the cluster; its servers are " + Roster.names(members.keySet()));
        }
        if (!SupportedProtocols.names().contains(protocol)) {
            throw new UsageException("unknown protocol \"" + protocol + "\"; expected one of "
                    + String.join(", ", SupportedProtocols.names()));
        }
        if (zookeeper.isPresent() == etcd.isPresent()) {
            throw new UsageException("a cluster serves the clients of either etcd or ZooKeeper");
        }
        members = new TreeMap<>(members);
    }

    /** A configuration with default limits, without TLS and HTTP, and with a free port for etcd's clients. */
    public static ServerConfig of(
            NodeId id, Map<NodeId, InetSocketAddress> members, Path data, String protocol, InetSocketAddress bind) {
        return new ServerConfig(
                id,
                "quorate",
                members,
                data,
                protocol,
                bind,
                Optional.empty(),
                Optional.empty(),
                Optional.of(new EtcdPort.Config(new InetSocketAddress(bind.getAddress(), 0), Optional.empty())),
                Optional.empty(),
                ReplicaOptions.DEFAULT,
                Tracing.none());
    }

    /** The address of this server among the members. */
    public InetSocketAddress ownAddress() {
        return requireNonNull(members.get(id));
    }

    /** A copy with other replica limits. */
    public ServerConfig withReplica(ReplicaOptions options) {
        return new ServerConfig(
                id, cluster, members, data, protocol, bind, tls, zookeeper, etcd, http, options, tracing);
    }

    /** A copy that records what its replica does. */
    public ServerConfig withTracing(Tracing by) {
        return new ServerConfig(id, cluster, members, data, protocol, bind, tls, zookeeper, etcd, http, replica, by);
    }

    /** A copy that serves ZooKeeper's clients. */
    public ServerConfig withZooKeeper(ClientPort.Config port) {
        var tree = Optional.of(port);
        return new ServerConfig(
                id, cluster, members, data, protocol, bind, tls, tree, Optional.empty(), http, replica, tracing);
    }

    Access access() {
        return new Access(cluster, tls, zookeeper.flatMap(ClientPort.Config::superuser));
    }

    /** The protocol and state machine of this cluster. Servers and data folders of another kind are refused. */
    String kind() {
        return new ClusterKind(protocol, machine()).name();
    }

    ClientMachine<?, ?, ?> machine() {
        return etcd.isPresent() ? new EtcdMachine() : new TreeMachine();
    }
}
