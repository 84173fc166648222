package dev.quorate.conformance.server.bench;

import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.server.replica.ReplicaStatus;

/** Follows the logs of our servers, which may be too busy to answer at once. */
record LogPositions(QuorateProgram program, Processes servers) {

    ReplicaStatus status(int server) {
        return servers.awaitValue("server " + (server + 1) + " answers", () -> program.status(servers.server(server)));
    }

    /** Waits until a server has applied everything that another one knows to be committed now. */
    void awaitCaughtUp(int server, int other) {
        long committed = status(other).commitIndex();
        servers.await(
                "server " + (server + 1) + " has applied entry " + committed,
                () -> status(server).applied() >= committed);
    }

    /** Waits until a server has compacted its log once more. */
    void awaitSnapshot(int server) {
        long last = status(server).lastIndex();
        servers.await(
                "server " + (server + 1) + " has compacted its log",
                () -> status(server).snapshotIndex() >= last);
    }
}
