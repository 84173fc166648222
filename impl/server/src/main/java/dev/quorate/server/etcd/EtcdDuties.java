package dev.quorate.server.etcd;

import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Lease;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.ensemble.LeaderDuties;
import dev.quorate.server.machine.Executed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The duties of a leader for etcd's clients. It forgets old revisions when the memory is needed. It times the leases,
 * and ends those that nobody has kept alive. A new leader gives each lease its full time again. It accepts signs of
 * life only after the request {@link Request.KeepLeases} was applied: before that, an earlier leader could still end a
 * lease.
 */
final class EtcdDuties implements LeaderDuties<Submission, Answer, State> {
    private static final long SECOND = 1_000_000;
    private static final long EVERY = SECOND / 4;

    /** If the server did not look for this long, it did not run, and could not hear the clients. */
    private static final long AWAY = SECOND;

    /** A request without an effect for this long is submitted again. */
    private static final long RETRY = 5 * SECOND;

    private final LongSupplier random;
    private final HistoryLimit history;

    /** When each lease was granted or kept alive. Others have their full time since {@link #start}. */
    private final Map<Long, Long> heard = new HashMap<>();

    /** When it was requested to end a lease. */
    private final Map<Long, Long> ending = new HashMap<>();

    private long keeper;
    private boolean isKeeper;
    private long keeperSubmitted;
    private long start;
    private long looked;
    private boolean isCrowded;

    /** @param quota maximum size of the state in bytes */
    EtcdDuties(long quota, LongSupplier random) {
        this.random = random;
        history = new HistoryLimit(quota);
    }

    @Override
    public void begin(long now) {
        heard.clear();
        ending.clear();
        keeper = random.getAsLong();
        isKeeper = false;
        keeperSubmitted = now - RETRY;
        start = now;
        looked = now - EVERY;
    }

    @Override
    public void applied(Executed<Submission, Answer> executed, State state, long now) {
        isKeeper = state.leases().keeper() == keeper;
        if (executed.answer() instanceof Answer.Granted granted) {
            heard.put(granted.lease(), now);
            ending.remove(granted.lease());
        } else if (executed.command().request() instanceof Request.Compact) {
            history.compacted(state);
        }
        isCrowded = history.isReached(state);
    }

    @Override
    public boolean hear(long lease, long now) {
        if (!isKeeper || ending.containsKey(lease)) {
            return false;
        }
        heard.put(lease, now);
        return true;
    }

    @Override
    public long remaining(long lease, State state, long now) {
        long ttl = state.leases().get(lease).map(Lease::ttl).orElse(0L) * SECOND;
        return heard.getOrDefault(lease, start) + ttl - now;
    }

    @Override
    public long next() {
        return isCrowded ? looked : looked + EVERY;
    }

    @Override
    public List<Submission> look(State state, long now, long millis) {
        if (now - looked > AWAY) {
            begin(now);
        }
        looked = now;
        isCrowded = false;
        List<Submission> due = new ArrayList<>();
        history.compaction(state).ifPresent(request -> due.add(submission(request)));
        if (!isKeeper && now - keeperSubmitted >= RETRY) {
            keeperSubmitted = now;
            due.add(submission(new Request.KeepLeases(keeper)));
        }
        heard.keySet().removeIf(lease -> state.leases().get(lease).isEmpty());
        ending.keySet().removeIf(lease -> state.leases().get(lease).isEmpty());
        if (isKeeper) {
            state.leases().byId().forEach((id, lease) -> {
                if (now - heard.getOrDefault(id, start) > lease.ttl() * SECOND
                        && now - ending.getOrDefault(id, now - RETRY) >= RETRY) {
                    ending.put(id, now);
                    due.add(submission(new Request.Expire(id, keeper)));
                }
            });
        }
        return due;
    }

    private Submission submission(Request request) {
        return new Submission(0, random.getAsLong(), request);
    }
}
