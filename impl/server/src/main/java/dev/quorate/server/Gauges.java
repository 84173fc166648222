package dev.quorate.server;

import dev.quorate.core.NodeId;
import dev.quorate.server.net.Transport;
import dev.quorate.server.net.TransportStatistics;
import dev.quorate.server.replica.Input;
import dev.quorate.server.replica.Mailbox;
import dev.quorate.server.replica.StateComparison;
import dev.quorate.server.replica.Turns;
import java.util.function.ToDoubleFunction;

/** Registers the metrics of the replica, the disk and the network. */
final class Gauges {
    private final ServerParts server;
    private final Metrics metrics;
    private final Transport transport;

    Gauges(ServerParts server, Metrics metrics, Transport transport) {
        this.metrics = metrics;
        this.server = server;
        this.transport = transport;
    }

    void register() {
        replica(server.participant);
        disk();
        network();
    }

    private void replica(Turns replica) {

        metrics.gauge(
                "quorate.leads",
                "1 if this server is the leader, else 0",
                replica,
                r -> r.status().leads() ? 1 : 0);
        metrics.gauge(
                "quorate.term",
                "current term, ballot or epoch",
                replica,
                r -> r.status().term());
        metrics.gauge(
                "quorate.last.index",
                "index of the last log entry",
                replica,
                r -> r.status().lastIndex());
        metrics.gauge(
                "quorate.commit.index",
                "index of the last committed entry",
                replica,
                r -> r.status().commitIndex());
        metrics.gauge(
                "quorate.applied.index",
                "index of the last applied entry",
                replica,
                r -> r.status().applied());
        metrics.gauge(
                "quorate.snapshot.index",
                "index of the last entry that the snapshot covers",
                replica,
                r -> r.status().snapshotIndex());
        metrics.gauge(
                "quorate.state.bytes",
                "size of the keys and values in memory",
                replica,
                r -> r.status().stateBytes());
        long quota = server.config.replica().quota();
        metrics.gauge("quorate.quota.bytes", "maximum size of the keys and values", quota, bytes -> bytes);
        metrics.gauge(
                "quorate.alarms",
                "number of alarms; /status has their texts",
                replica,
                r -> r.status().alarms().size());
        metrics.gauge(
                "quorate.differing",
                "number of servers whose state differs from that of this one",
                server.comparison,
                StateComparison::differing);
        Mailbox<Input> mailbox = replica.mailbox();
        metrics.gauge("quorate.mailbox.size", "inputs that wait for the replica", mailbox, Mailbox::size);
    }

    private void disk() {
        metrics.counter("quorate.fsyncs", "fsync calls", server, one -> one.storage.fsyncs());
    }

    private void network() {
        counter("sent.bytes", "payload bytes sent", TransportStatistics::sentBytes);
        counter("sent.payloads", "payloads sent", TransportStatistics::sent);
        counter("received.bytes", "payload bytes received", TransportStatistics::receivedBytes);
        counter("received.payloads", "payloads received", TransportStatistics::received);
        counter(
                "dropped.away",
                "payloads dropped because the receiver was not connected",
                TransportStatistics::droppedAway);
        counter("dropped.full", "payloads dropped because the queue was full", TransportStatistics::droppedFull);
        counter(
                "dropped.too.large",
                "payloads dropped because they were longer than a frame may be",
                TransportStatistics::droppedTooLarge);
        counter("refused", "connections refused", TransportStatistics::refused);
        metrics.gauge(
                "quorate.network.clients",
                "operators connected",
                transport,
                t -> t.statistics().clients());
        for (NodeId peer : server.config.members().keySet()) {
            if (!peer.equals(server.config.id())) {
                metrics.gauge(
                        "quorate.peer.queue.bytes",
                        "bytes waiting to be sent to the peer",
                        transport,
                        t -> t.queuedBytes(peer),
                        "peer",
                        peer.name());
                metrics.gauge(
                        "quorate.peer.connected",
                        "1 if the peer is connected, else 0",
                        transport,
                        t -> t.isConnected(peer) ? 1 : 0,
                        "peer",
                        peer.name());
            }
        }
    }

    private void counter(String name, String description, ToDoubleFunction<TransportStatistics> value) {
        metrics.counter("quorate.network." + name, description, transport, t -> value.applyAsDouble(t.statistics()));
    }
}
