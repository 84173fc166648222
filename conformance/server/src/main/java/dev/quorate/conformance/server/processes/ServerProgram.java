package dev.quorate.conformance.server.processes;

import java.io.IOException;
import java.util.List;

/** Tells {@link Processes} how to run the servers of one system: Quorate, etcd, ZooKeeper or another. */
public interface ServerProgram {

    /** The part that a server plays in its cluster. */
    enum Role {
        LEADER,
        FOLLOWER,
        /** It does not answer, or knows no leader. */
        UNKNOWN
    }

    /**
     * The command that runs a server. Writes its configuration files, if it needs any.
     *
     * @param peerPorts the ports at which this server reaches all servers, including itself
     */
    List<String> command(LocalServer server, List<Integer> peerPorts) throws IOException;

    /** Asks a new server to found the cluster, if this system needs that. Returns whether it is founded. */
    default boolean found(LocalServer server) {
        return true;
    }

    /** Asks a server for its role, if this system can be asked. */
    default Role role(LocalServer server) {
        return Role.UNKNOWN;
    }

    /** The state of a server, for error messages. */
    default String describe(LocalServer server) {
        return role(server).toString();
    }
}
