package dev.quorate.server.operators;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Response;
import dev.quorate.server.replica.Turns;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands leadership to another server before this one shuts down, so that clients need not wait for an election timeout.
 */
public record Handover(Turns replica, MemberRequests members) {
    private static final Logger LOG = LoggerFactory.getLogger(Handover.class);
    private static final long TIMEOUT_MILLIS = 500;
    private static final long LOOK_MILLIS = 5;

    /**
     * Asks these peers one after the other while this server leads. Waits up to a second for each, and returns
     * even if no peer takes over. Learners are refused at once.
     */
    public void toOneOf(List<NodeId> candidates) {
        for (NodeId peer : candidates) {
            if (!replica.status().leads() || (begins(peer) && hasLeft(peer))) {
                return;
            }
        }
    }

    private boolean begins(NodeId peer) {
        CompletableFuture<Response> reply = new CompletableFuture<>();
        members.transfer(peer, reply::complete);
        return reply.completeOnTimeout(null, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .join()
                instanceof Response.Begun;
    }

    private boolean hasLeft(NodeId peer) {
        LOG.info("{}: asked {} to take over the leadership", replica.status().node(), peer);
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        while (replica.status().leads() && System.nanoTime() < until) {
            Uninterruptibles.sleepUninterruptibly(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
        return !replica.status().leads();
    }
}
