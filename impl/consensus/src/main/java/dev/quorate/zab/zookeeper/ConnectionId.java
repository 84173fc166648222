package dev.quorate.zab.zookeeper;

/**
 * The identifier of a connection, given by the server that opens it.
 *
 * @param boot a number for the current run of that server; no other run of a server with this name may have it
 * @param call the number of the connection among those that the server has opened in this run
 */
public record ConnectionId(long boot, long call) {
    /** Whether the same run of a server has opened both connections, and this one first. */
    boolean precedes(ConnectionId other) {
        return boot == other.boot && call < other.call;
    }
}
