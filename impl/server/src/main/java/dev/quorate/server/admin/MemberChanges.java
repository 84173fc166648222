package dev.quorate.server.admin;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Request.MemberStep;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.admin.Response.MemberStatus;
import dev.quorate.server.members.Membership;
import dev.quorate.server.members.Roster;
import dev.quorate.server.turns.Configuration.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Adds, replaces and removes the servers of a running cluster. A change consists of several steps. If it is interrupted, it
 * continues when it is repeated.
 *
 * <p>The methods return when the change is done. If they refuse it, nothing has changed: they throw an
 * {@link IllegalArgumentException}, or an {@link UnsupportedOperationException} if the protocol has fixed members. A timeout,
 * and any failure after the first step, is a {@link NoAnswerException}: the change may be partly done.
 */
public final class MemberChanges {
    private static final long LOOK_MILLIS = 100;
    private static final String CATCHING_UP = "waiting until it has caught up, so that it can vote";
    private static final String LEAVING = "removing it from the quorum";

    /** After this time, no server believes any more that a silent one takes part. */
    private static final long MISSED_MILLIS = (Membership.SILENT_MICROS + Membership.NOTICE_MICROS) / 1000;

    /** The cluster, as an operator reaches it. */
    public interface Cluster {
        /** Returns the members of the cluster, and the servers that want to join it. */
        Response.Members members();

        /** Begins a step of a change of the members. {@link #members} shows when it is done; until then, repeat it. */
        void change(NodeId member, MemberStep step);

        /** Waits while the cluster works. */
        void pause(long millis);
    }

    private final Cluster client;
    private final Consumer<String> progress;
    private final Duration limit;
    private final long start = System.nanoTime();
    private boolean hasBegun;

    /**
     * Prepares changes.
     *
     * @param progress receives what is being done
     * @param limit how long all changes may take together
     */
    public MemberChanges(Cluster client, Consumer<String> progress, Duration limit) {
        this.client = client;
        this.progress = progress;
        this.limit = limit;
    }

    /** Adds a server that runs with an empty data folder, or lets a learner vote. */
    public void add(NodeId id) {
        add(id, Role.VOTER);
    }

    /** Adds a server that runs with an empty data folder, as a voter or as a learner. */
    public void add(NodeId id, Role role) {
        checkChangeable();
        MemberStatus member = find(id);
        if (member.role() != Role.REMOVED && member.condition() == Condition.NEW) {
            throw refusal(
                    "server " + id + " is a member that has lost its data; run `quorate admin replace " + id + "`");
        }
        join(id, role);
    }

    /** Lets a learner vote. Fails if the learner is away, because the caller may give up before it returns. */
    public void promote(NodeId id) {
        checkChangeable();
        follow(all -> {
            if (is(all, id, Role.VOTER)) {
                return Optional.empty();
            } else if (all.committed() && !(is(all, id, Role.LEARNER) && is(all, id, Condition.CONNECTED))) {
                throw refusal("can only promote a learner member which is in sync with leader");
            }
            return step(CATCHING_UP, id, MemberStep.VOTE);
        });
    }

    /** Lets a member take part again that runs with an empty data folder, because it has lost its disk. */
    public void replace(NodeId id) {
        MemberStatus member = find(id);
        if (member.role() == Role.VOTER && member.condition() == Condition.CONNECTED) {
            // Either all is done, or the leader has not missed the old process yet.
            progress.accept("making sure that it takes part with its present data folder");
            client.pause(MISSED_MILLIS);
            member = find(id);
        }
        if (member.role() == Role.VOTER && member.condition() == Condition.AWAY) {
            throw refusal("server " + id + " is not connected; start it with an empty data folder first");
        }
        join(id, Role.VOTER);
    }

    /** Removes a member. */
    public void remove(NodeId id) {
        checkChangeable();
        if (status(client.members(), id).isEmpty()) {
            throw refusal("server " + id + " is no member; it may have been removed already");
        }
        follow(all -> is(all, id, Role.REMOVED) ? Optional.empty() : step(LEAVING, id, MemberStep.LEAVE));
        take(id, MemberStep.FORGET);
        follow(all -> status(all, id)
                .filter(one -> one.condition() != Condition.NEW)
                .flatMap(one -> step("telling all servers", id, MemberStep.FORGET)));
    }

    private void checkChangeable() {
        if (client.members().fixed()) {
            throw new UnsupportedOperationException(
                    "only Raft can add and remove servers while it runs. With the other protocols, restore a"
                            + " snapshot into a new cluster; see docs/operations.md");
        }
    }

    private MemberStatus find(NodeId id) {
        return status(client.members(), id)
                .orElseThrow(() -> refusal("server " + id + " is not known to the cluster; start it first, with --id "
                        + id + ", an empty data folder, and the cluster's servers and itself in --cluster"));
    }

    /**
     * Takes a server into the cluster, whatever was done before. Each step follows from what the leader says now: another
     * leader may not know of the last step, or may not have met the new server yet.
     */
    private void join(NodeId id, Role role) {
        follow(all -> {
            Role has = status(all, id).map(MemberStatus::role).orElse(Role.REMOVED);
            if (is(all, id, Condition.NEW)) {
                return all.fixed() || is(all, id, Role.REMOVED)
                        ? step("accepting its new data folder", id, MemberStep.ADMIT)
                        : step(LEAVING, id, MemberStep.LEAVE);
            } else if (!is(all, id, Condition.CONNECTED)) {
                checkNoOtherIsEmpty(all, id);
                return Optional.of(new Step(awaited(all, id) + "; see `quorate admin status`", () -> {}));
            } else if (has == Role.REMOVED) {
                return step("sending it the log", id, MemberStep.LEARN);
            } else if (role == Role.VOTER && !is(all, id, Role.VOTER)) {
                return step(CATCHING_UP, id, MemberStep.VOTE);
            }
            return all.committed() ? Optional.empty() : Optional.of(new Step("sending it the log", () -> {}));
        });
    }

    /** Multi-Paxos and Zab must shut out all lost folders first. Only the operator knows whether a disk is just not mounted. */
    private void checkNoOtherIsEmpty(Response.Members all, NodeId admitted) {
        for (MemberStatus other : all.members()) {
            if (all.fixed()
                    && is(all, admitted, Condition.JOINING)
                    && other.role() == Role.VOTER
                    && other.condition() == Condition.NEW) {
                throw refusal(
                        "server %s is accepted, but may wait for server %s, whose folder is empty, too; mount its disk, or run `quorate admin replace %<s`"
                                .formatted(admitted, other.id()));
            }
        }
    }

    private static String awaited(Response.Members all, NodeId joining) {
        List<NodeId> away = all.members().stream()
                .filter(member ->
                        member.condition() == Condition.AWAY && !member.id().equals(joining))
                .map(MemberStatus::id)
                .toList();
        return away.isEmpty()
                ? "waiting until it is up to date"
                : "waiting for server " + Roster.names(away) + ", because all servers must hear of the new folder";
    }

    private record Step(String doing, Runnable action) {}

    private Optional<Step> step(String doing, NodeId id, MemberStep step) {
        return Optional.of(new Step(doing, () -> take(id, step)));
    }

    private void take(NodeId id, MemberStep step) {
        try {
            client.change(id, step);
        } catch (IllegalArgumentException e) {
            throw refusal(requireNonNull(e.getMessage()));
        }
        hasBegun = true;
    }

    private RuntimeException refusal(String why) {
        return hasBegun ? partlyDone(why) : new IllegalArgumentException(why);
    }

    static NoAnswerException partlyDone(String why) {
        return new NoAnswerException(why + ". The change may be partly done; see `quorate admin list`");
    }

    /** Asks the leader for the members, and takes the next step, until none is left. */
    private void follow(Function<Response.Members, Optional<Step>> next) {
        String doing = "";
        for (Optional<Step> step = next.apply(client.members());
                step.isPresent();
                step = next.apply(client.members())) {
            if (!step.get().doing().equals(doing)) {
                doing = step.get().doing();
                progress.accept(doing);
            }
            if (System.nanoTime() - start > limit.toNanos()) {
                throw new NoAnswerException("not done within " + limit.toSeconds() + " s, while " + doing);
            }
            step.get().action().run();
            client.pause(LOOK_MILLIS);
        }
    }

    private static boolean is(Response.Members all, NodeId id, Condition condition) {
        return status(all, id).map(MemberStatus::condition).equals(Optional.of(condition));
    }

    private static boolean is(Response.Members all, NodeId id, Role role) {
        return all.committed() && status(all, id).map(MemberStatus::role).orElse(Role.REMOVED) == role;
    }

    private static Optional<MemberStatus> status(Response.Members all, NodeId id) {
        return all.members().stream().filter(member -> member.id().equals(id)).findFirst();
    }
}
