package dev.quorate.server.operators;

import com.google.common.base.Ascii;
import com.google.common.collect.Sets;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.admin.Connector;
import dev.quorate.server.admin.MemberChanges;
import dev.quorate.server.admin.NoAnswerException;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.admin.Response.MemberStatus;
import dev.quorate.server.members.ClientAddresses;
import dev.quorate.server.members.Member;
import dev.quorate.server.members.Membership;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.service.ServerView;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Configuration.Role;
import dev.quorate.server.turns.NodeNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows and changes the cluster for clients. A change takes the same way as one of {@code quorate admin}, because only the
 * leader can make it.
 *
 * @param background runs changes, which take long
 * @param operations limits them, because each takes a thread and connections of its own
 */
public record ClusterView(
        Access access,
        Membership membership,
        Turns replica,
        Supplier<ClusterIdentity> identity,
        ClientAddresses clients,
        Executor background,
        Semaphore operations)
        implements ServerView {
    public static final int MAX_OPERATIONS = 8;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterView.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long LOOK_MILLIS = 10;

    /** Clients do not wait longer than this for an answer. They can repeat the request. */
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Override
    public String cluster() {
        return access.cluster();
    }

    @Override
    public List<Member> members() {
        Optional<Configuration> now = replica.configuration();
        return membership.roster().present().entrySet().stream()
                .map(member -> new Member(
                        member.getKey().name(),
                        member.getValue().address(),
                        clients.of(member.getKey()),
                        now.filter(all -> all.role(member.getKey()) != Role.VOTER)
                                .isPresent()))
                .toList();
    }

    @Override
    public OptionalLong clusterId() {
        return identity.get().knownId();
    }

    @Override
    public List<Member> membersInLog() {
        return replica.configuration()
                .map(now -> now.members().stream()
                        .map(NodeNames::server)
                        .distinct()
                        .map(id -> new Member(
                                id.name(), membership.address(id), clients.of(id), now.role(id) != Role.VOTER))
                        .toList())
                .orElseGet(this::members);
    }

    @Override
    public boolean mayBeRemoved(Set<String> names) {
        // A request can wait until this server has joined. And it joins only if none in its start command was removed.
        boolean isUnknown = !membership.hasJoined()
                && membership.roster().founders().stream().map(NodeId::name).noneMatch(names::contains);
        // After a restart, it may have missed the removal of any other member.
        boolean isDoubtful = !names.contains(id())
                && replica.configuration().isPresent()
                && !membership.hasHeardMajority()
                && membership.heardOf().stream().map(NodeId::name).anyMatch(names::contains);
        return isUnknown || isDoubtful || wasRemoved(names);
    }

    @Override
    public boolean wasRemoved(Set<String> names) {
        Set<NodeId> named = Sets.filter(membership.heardOf(), id -> names.contains(id.name()));
        return !named.isEmpty() && named.stream().allMatch(membership::wasRemoved);
    }

    @Override
    public Set<String> formerMembers() {
        return membership.heardOf().stream()
                .filter(membership::wasRemoved)
                .map(NodeId::name)
                .collect(Collectors.toSet());
    }

    @Override
    public ReplicaStatus status() {
        return replica.status();
    }

    @Override
    public boolean isImpaired() {
        return replica.isImpaired();
    }

    @Override
    public boolean isRefused() {
        return membership.isRefused();
    }

    @Override
    public long followers() {
        return members().stream()
                .filter(member -> !member.isLearner())
                .map(member -> new NodeId(member.name()))
                .filter(id -> membership.connected().contains(id) && membership.takesPart(id))
                .count();
    }

    @Override
    public CompletableFuture<?> add(String address, boolean isLearner) {
        return asOperator(client -> {
            NodeId id = client.members().members().stream()
                    .filter(member -> member.condition() == Condition.NEW
                            && member.address().equals(address))
                    .map(MemberStatus::id)
                    // A certificate shows an id, but no address. A removed server could claim that of a new one.
                    .filter(one -> access.tls().isEmpty() || !wasRemoved(Set.of(one.name())))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "no new server is waiting at " + Ascii.truncate(address, 100, "...")
                                    + "; start it first, with an empty data folder, and the cluster's servers and itself in --cluster"
                                    + (access.tls().isEmpty()
                                            ? ""
                                            : ". Only `quorate admin add` accepts the id of a removed server")));
            changes(client).add(id, isLearner ? Role.LEARNER : Role.VOTER);
        });
    }

    @Override
    public CompletableFuture<?> promote(String name) {
        return asOperator(client -> changes(client).promote(new NodeId(name)));
    }

    @Override
    public CompletableFuture<?> change(Set<String> joining, Set<String> leaving) {
        return asOperator(client -> {
            MemberChanges changes = changes(client);
            for (String name : joining) {
                if (addresses().containsKey(name)) {
                    changes.replace(new NodeId(name));
                } else {
                    changes.add(new NodeId(name));
                }
            }
            // The leader also lists those that are half added or half removed. But if it does not list a server that
            // this one knows, that is no removal: its attempt fails, and the client is told so.
            Stream.concat(client.members().members().stream().map(MemberStatus::id), membership.unremoved().stream())
                    .distinct()
                    .filter(id -> leaving.contains(id.name()))
                    // The others no longer listen to this server once it has left.
                    .sorted(Comparator.comparing(membership.self()::equals))
                    .forEach(changes::remove);
        });
    }

    @Override
    public CompletableFuture<?> transfer(String name) {
        NodeId successor = new NodeId(name);
        return asOperator(client -> {
            client.transfer(successor);
            // That has only begun it. A successor that is sick never takes over.
            long start = System.nanoTime();
            while (!replica.status().leader().equals(Optional.of(successor))) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new NoAnswerException(
                            "server " + name + " has not taken over within " + TIMEOUT.toSeconds() + " s");
                }
                client.pause(LOOK_MILLIS);
            }
        });
    }

    private CompletableFuture<?> asOperator(Consumer<AdminClient> action) {
        if (!membership.hasJoined()) {
            // The others may accept its folder already. But it does not know yet whose certificates were removed.
            return refuse("this server does not take part in the cluster yet; ask another one");
        } else if (!operations.tryAcquire()) {
            return refuse("too many changes of the cluster are under way at this server");
        }
        return run(action).whenComplete((done, failure) -> operations.release());
    }

    private static CompletableFuture<?> refuse(String why) {
        return CompletableFuture.failedFuture(new CompletionException(new IllegalArgumentException(why)));
    }

    private CompletableFuture<?> run(Consumer<AdminClient> action) {
        return CompletableFuture.runAsync(
                () -> {
                    var servers = members().stream()
                            .map(member -> Addresses.parse(member.address()))
                            .toList();
                    String folder = Long.toString(membership.introduction().folder());
                    String proof = access.superuser()
                            .map(hash -> Connector.proof(hash, folder))
                            .orElse("");
                    var self = Map.of(Connector.FOLDER, folder, Connector.PROOF, proof);
                    try (AdminClient client =
                            AdminClient.open(servers, access.cluster(), access.tls(), self, TIMEOUT)) {
                        action.accept(client);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                background);
    }

    private MemberChanges changes(AdminClient client) {
        return new MemberChanges(
                new RemovalGuard(client, membership),
                doing -> LOG.info("{}: changing the members for a client: {}", id(), doing),
                LIMIT);
    }
}
