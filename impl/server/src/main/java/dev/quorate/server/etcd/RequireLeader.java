package dev.quorate.server.etcd;

import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Fails the calls of clients that would rather try another server than wait at one without a leader. They say so in a
 * header. As in etcd, a new call fails at once, and a running stream when an election should have been over.
 */
final class RequireLeader implements Methods.Guard, FrontEnd.Listener {
    private static final Optional<String> YES = Optional.of("true");
    private static final int PATIENCE_SECONDS = 3;

    private final FrontEnd frontEnd;
    private final Set<Call> streams = new LinkedHashSet<>();
    private int secondsWithout;

    RequireLeader(FrontEnd frontEnd) {
        this.frontEnd = frontEnd;
    }

    @Override
    public void check(String path, boolean isStream, Call call) {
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
        secondsWithout = frontEnd.hasLeader() ? 0 : secondsWithout + 1;
        if (secondsWithout >= PATIENCE_SECONDS) {
            List<Call> all = List.copyOf(streams);
            streams.clear();
            all.forEach(call -> call.fail(Errors.noLeader()));
        }
    }
}
