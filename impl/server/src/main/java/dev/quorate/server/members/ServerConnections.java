package dev.quorate.server.members;

import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Network;

/** The connections with other servers. */
public interface ServerConnections extends Network {
    /** Connects to a member, or uses another address for it from now on. */
    void connect(NodeId member, String address);

    /** Closes the connections with a member, so that it has to introduce itself again. */
    void reset(NodeId member);

    /** Closes the connections with a server that is no longer a member, for good. */
    void disconnect(NodeId member);
}
