package dev.quorate.server.etcd;

import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.StatusException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Fails the calls of clients that would rather try another server than wait at one without a leader. They say so in a
 * header. As in etcd, a new call fails at once, and a running stream when an election should have been over.
 *
 * <p>A sick or removed server also sends away the other clients that wait for news. With a full disk, etcd would exit. Suppose that they stayed.
 * One would get a lock without hearing of it, and keep its lease alive at another server.
 */
final class RequireLeader implements Methods.Guard, FrontEnd.Listener {
    private static final Optional<String> YES = Optional.of("true");
    private static final int PATIENCE_SECONDS = 3;

    private static final Set<String> AWAITING_NEWS = Set.of(
            "etcdserverpb.Watch/Watch",
            "v3lockpb.Lock/Lock",
            "v3electionpb.Election/Campaign",
            "v3electionpb.Election/Observe");

    private final FrontEnd frontEnd;
    private final Set<Call> streams = new LinkedHashSet<>();
    private final Set<Call> awaitingNews = new LinkedHashSet<>();
    private int secondsWithout;
    private int secondsSick;

    RequireLeader(FrontEnd frontEnd) {
        this.frontEnd = frontEnd;
    }

    @Override
    public void check(String path, boolean isStream, Call call) {
        if (AWAITING_NEWS.contains(path)) {
            awaitingNews.add(call);
        }
        if (!call.header("hasleader").equals(YES)) {
            return;
        } else if (!frontEnd.hasLeader()) {
            throw Errors.noLeader();
        } else if (isStream) {
            streams.add(call);
        }
    }

    @Override
    public void secondPassed() {
        streams.removeIf(Call::hasEnded);
        awaitingNews.removeIf(Call::hasEnded);
        secondsWithout = frontEnd.hasLeader() ? 0 : secondsWithout + 1;
        if (secondsWithout >= PATIENCE_SECONDS) {
            failAll(streams, Errors.noLeader());
        }
        secondsSick = secondsWithout > 0
                        && (frontEnd.view().isImpaired() || frontEnd.view().isRefused())
                ? secondsSick + 1
                : 0;
        if (secondsSick >= PATIENCE_SECONDS) {
            failAll(awaitingNews, Errors.notServing());
        }
    }

    private static void failAll(Set<Call> calls, StatusException why) {
        List<Call> all = List.copyOf(calls);
        calls.clear();
        all.forEach(call -> call.fail(why));
    }
}
