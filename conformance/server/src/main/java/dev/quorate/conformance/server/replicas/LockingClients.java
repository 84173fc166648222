package dev.quorate.conformance.server.replicas;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.Violation;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Clients of etcd that compete for one name, by its services for locks and for elections. Each call goes to another
 * server, and is repeated if it fails or takes too long. At most one client may hold the name.
 */
final class LockingClients {
    private static final ByteString NAME = ByteString.copyFromUtf8("lock");

    /** No lease expires within a run. So a client holds the name until it gives it up. */
    private static final long LEASE_SECONDS = 86_400;

    private final SimulatedCluster cluster;
    private final Environment environment;
    private final List<Client> clients = new ArrayList<>();
    private boolean isDraining;

    LockingClients(SimulatedCluster cluster) {
        this.cluster = cluster;
        environment = cluster.environment;
    }

    void add(SplittableRandom random) {
        Client client = new Client(random);
        clients.add(client);
        client.takeLease();
    }

    /** Each client gets the name if it is waiting for it, gives it up, and stops. */
    void drain() {
        isDraining = true;
    }

    boolean isDone() {
        return clients.stream().allMatch(client -> client.isDone);
    }

    private final class Client {
        private final SplittableRandom random;
        private long lease;
        private boolean holds;
        private boolean isDone;

        Client(SplittableRandom random) {
            this.random = random;
        }

        private void takeLease() {
            isDone = isDraining;
            if (!isDone) {
                Message grant =
                        LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
                Consumer<MessageLite> granted = answer -> {
                    lease = ((LeaseGrantResponse) answer).getID();
                    acquire();
                };
                call("etcdserverpb.Lease/LeaseGrant", grant, granted, error -> takeLease(), this::takeLease);
            }
        }

        private void acquire() {
            if (random.nextBoolean()) {
                Message lock =
                        LockRequest.newBuilder().setName(NAME).setLease(lease).build();
                call("v3lockpb.Lock/Lock", lock, this::hold, error -> acquire(), this::acquire);
            } else {
                Message campaign = CampaignRequest.newBuilder()
                        .setName(NAME)
                        .setLease(lease)
                        .build();
                call("v3electionpb.Election/Campaign", campaign, this::hold, error -> acquire(), this::acquire);
            }
        }

        private void hold(MessageLite answer) {
            for (Client other : clients) {
                if (other.holds) {
                    throw new Violation(
                            "MutualExclusion",
                            "two clients hold one lock",
                            "lease %x gets it while lease %x has it".formatted(lease, other.lease));
                }
            }
            holds = true;
            environment.statistics.count("locks held");
            environment.agenda.in(environment.about(Setting.THINK, random) << random.nextInt(5), () -> release(answer));
        }

        /** A release without any answer may still be on its way to the server. Then only a new lease is safe. */
        private void release(MessageLite held) {
            holds = false;
            Runnable next = isDraining ? this::revokeLease : this::acquire;
            if (held instanceof LockResponse lock) {
                Message unlock =
                        UnlockRequest.newBuilder().setKey(lock.getKey()).build();
                call("v3lockpb.Lock/Unlock", unlock, answer -> next.run(), error -> next.run(), this::revokeLease);
            } else {
                Message resign = ResignRequest.newBuilder()
                        .setLeader(((CampaignResponse) held).getLeader())
                        .build();
                call(
                        "v3electionpb.Election/Resign",
                        resign,
                        answer -> next.run(),
                        error -> next.run(),
                        this::revokeLease);
            }
        }

        private void revokeLease() {
            Message revoke = LeaseRevokeRequest.newBuilder().setID(lease).build();
            Consumer<Code> failed = error -> {
                if (error == Code.NOT_FOUND) {
                    takeLease();
                } else {
                    revokeLease();
                }
            };
            call("etcdserverpb.Lease/LeaseRevoke", revoke, answer -> takeLease(), failed, this::revokeLease);
        }

        /** Calls any server after a pause. Exactly one of the callbacks runs. */
        private void call(
                String path,
                Message request,
                Consumer<MessageLite> answered,
                Consumer<Code> failed,
                Runnable timedOut) {
            environment.agenda.in(environment.about(Setting.THINK, random), () -> {
                SimulatedServer server = cluster.anyServer(random);
                if (server.life().isEmpty()) {
                    environment.agenda.in(10_000, () -> failed.accept(Code.UNAVAILABLE));
                    return;
                }
                ClientLink link = new ClientLink(server, environment, random, () -> {});
                Consumer<Runnable> finish = outcome -> link.toClient(() -> {
                    link.close();
                    outcome.run();
                });
                EtcdCall call = new EtcdCall(
                        link,
                        answer -> finish.accept(() -> answered.accept(answer)),
                        why -> finish.accept(() -> failed.accept(why.status())));
                link.onClose(call::end);
                call.begin(path, request);
                // From 40 ms to 5 s: some calls are given up early, and some outlast a server's patience.
                environment.agenda.in(40_000L << random.nextInt(8), () -> finish.accept(timedOut));
            });
        }
    }
}
