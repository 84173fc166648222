package dev.quorate.server.cli;

import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.admin.Response.ServerStatus;
import dev.quorate.server.members.Roster;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.replica.ReplicaStatus;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The output of `quorate admin status` for a server: a line, and one more for each alarm. */
record ServerLine(String text, boolean leads) {
    /** Asks a server. If it does not answer, the line says why. */
    static CompletableFuture<ServerLine> ask(AdminClient client, InetSocketAddress server) {
        String address = Addresses.text(server) + "  ";
        return client.status(server)
                .thenApply(standing -> new ServerLine(
                        address + text(standing), standing.status().leads()))
                .exceptionally(why -> new ServerLine(address + AdminClient.reason(why), false));
    }

    static String text(ServerStatus standing) {
        ReplicaStatus status = standing.status();
        if (!standing.joined()) {
            return "server %s  %s: %s".formatted(status.node(), standing.role(), standing.trouble());
        }
        String line =
                "server %s  %-8s  %s, term %d, applied %d, committed %d, last %d, snapshot %d, %s, connected to %s%s"
                        .formatted(
                                status.node(),
                                standing.role(),
                                status.protocol(),
                                status.term(),
                                status.applied(),
                                status.commitIndex(),
                                status.lastIndex(),
                                status.snapshotIndex(),
                                ByteSize.text(status.stateBytes()),
                                standing.connected().isEmpty() ? "no peers" : Roster.names(standing.connected()),
                                standing.trouble().isEmpty() ? "" : "; " + standing.trouble());
        return line
                + status.alarms().stream()
                        .map(alarm -> "\n  ALARM of server " + status.node() + ": " + alarm)
                        .collect(Collectors.joining());
    }
}
