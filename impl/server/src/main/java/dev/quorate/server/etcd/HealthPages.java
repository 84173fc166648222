package dev.quorate.server.etcd;

import com.google.protobuf.MessageLite;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.Page;
import dev.quorate.server.grpc.StatusException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The health checks over HTTP, for load balancers and Kubernetes' probes. They look like etcd's. */
record HealthPages(FrontEnd frontEnd) {
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    /** A server whose read takes longer is not healthy, as in etcd 3.4. Its disk may hang. */
    private static final long PROBE_MILLIS = 1000;

    void addTo(Methods methods) {
        // A restart would not bring a leader back, so a server without one is alive.
        methods.addPage("/livez", query -> CompletableFuture.completedFuture(plain("")))
                .addPage(
                        "/readyz",
                        query -> trouble(!excludes(query, "linearizable_read")).thenApply(HealthPages::plain))
                .addPage("/health", query -> health(query).thenApply(HealthPages::json));
    }

    private CompletableFuture<String> health(Map<String, List<String>> query) {
        return frontEnd.isFull() && !excludes(query, "NOSPACE")
                ? CompletableFuture.completedFuture("ALARM NOSPACE")
                : trouble(!List.of("true").equals(query.get("serializable")));
    }

    private static boolean excludes(Map<String, List<String>> query, String check) {
        return query.getOrDefault("exclude", List.of()).contains(check);
    }

    /** Why this server cannot serve a read; empty if it can. */
    CompletableFuture<String> trouble(boolean isLinearizable) {
        if (!isLinearizable) {
            return CompletableFuture.completedFuture(frontEnd.hasState() ? "" : "NO DATA");
        } else if (!frontEnd.hasLeader()) {
            return CompletableFuture.completedFuture("RAFT NO LEADER");
        }
        Probe probe = new Probe(new CompletableFuture<>());
        probe.attempt(() -> frontEnd.read(probe, state -> probe.end()));
        frontEnd.later(PROBE_MILLIS, () -> probe.trouble().complete("RANGE ERROR:context deadline exceeded"));
        return probe.trouble();
    }

    private static Page plain(String trouble) {
        return trouble.isEmpty() ? Page.text(OK, "ok\n") : Page.text(UNAVAILABLE, "[-]read failed: " + trouble + "\n");
    }

    private static Page json(String trouble) {
        return Page.json(
                trouble.isEmpty() ? OK : UNAVAILABLE,
                "{\"health\":\"" + trouble.isEmpty() + "\",\"reason\":\"" + trouble + "\"}");
    }

    /** A read that only tells whether it has succeeded. */
    private record Probe(CompletableFuture<String> trouble) implements Call {
        @Override
        public void send(MessageLite message) {}

        @Override
        public void end() {
            trouble.complete("");
        }

        @Override
        public void fail(StatusException why) {
            trouble.complete("RANGE ERROR:" + why.getMessage());
        }

        @Override
        public boolean isReady() {
            return true;
        }
    }
}
