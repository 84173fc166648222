package dev.quorate.server.peers;

import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides some memory among the connections of a port. A connection may hold only as much as it leaves free. So one gets half
 * at most, and cannot lock the others out. Network switches share their buffers in this way: Choudhury and Hahne, "Dynamic
 * queue length thresholds for shared-memory packet switches", 1998. Only for the port's thread.
 */
public final class SharedMemory {
    /** A connection may always hold this much, however much the others have. */
    private static final int FEW_BYTES = 12 << 10;

    private final Map<Channel, Long> byConnection = new HashMap<>();
    private long free;

    public SharedMemory(long bytes) {
        free = bytes;
    }

    /** Opens one of any number of accounts of a connection. */
    public Account open(Channel connection) {
        return new Account(connection);
    }

    /** Bytes that are given back together. */
    public final class Account {
        private final Channel connection;
        private long bytes;

        private Account(Channel connection) {
            this.connection = connection;
        }

        /** Takes more bytes, or gives some back. Returns false, and takes none, if the connection would have too many. */
        public boolean add(long more) {
            long own = byConnection.getOrDefault(connection, 0L) + more;
            if (more > 0 && own > Math.max(FEW_BYTES, free - more)) {
                return false;
            }
            byConnection.compute(connection, (same, before) -> own == 0 ? null : own);
            bytes += more;
            free -= more;
            return true;
        }

        /** Gives all bytes back. */
        public void clear() {
            add(-bytes);
        }
    }
}
