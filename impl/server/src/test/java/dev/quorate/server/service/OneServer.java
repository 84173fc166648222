package dev.quorate.server.service;

import dev.quorate.core.NodeId;
import dev.quorate.server.replica.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A cluster of one server. */
public class OneServer implements ServerView {
    public boolean isImpaired;

    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

    @Override
    public String cluster() {
        return "test";
    }

    @Override
    public List<Member> members() {
        return List.of(new Member("1", "127.0.0.1:7101", Optional.empty(), false));
    }

    @Override
    public ReplicaStatus status() {
        return new ReplicaStatus(new NodeId("1"), "raft", Optional.of(new NodeId("1")), 1, 1, 1, 1, 0, 0, List.of());
    }

    @Override
    public CompletableFuture<?> add(String address, boolean isLearner) {
        return DONE;
    }

    @Override
    public CompletableFuture<?> promote(String name) {
        return DONE;
    }

    @Override
    public CompletableFuture<?> change(Set<String> joining, Set<String> leaving) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("only one server"));
    }

    @Override
    public CompletableFuture<?> transfer(String name) {
        return DONE;
    }

    @Override
    public boolean isImpaired() {
        return isImpaired;
    }
}
