package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Throwables;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Connector;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Wire;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.grpc.CallException;
import dev.quorate.server.members.Membership;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberAddResponse;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberPromoteResponse;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberRemoveResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers are added, removed and moved while the cluster runs. */
@Timeout(120)
@Tag("long")
class MembersTest {
    private static final NodeId ONE = new NodeId("1");
    private static final NodeId FOUR = new NodeId("4");
    private static final EtcdMethod<MemberAddResponse> ADD =
            new EtcdMethod<>("Cluster/MemberAdd", false, MemberAddResponse.parser());
    private static final EtcdMethod<MemberPromoteResponse> PROMOTE =
            new EtcdMethod<>("Cluster/MemberPromote", false, MemberPromoteResponse.parser());
    private static final EtcdMethod<MemberRemoveResponse> REMOVE =
            new EtcdMethod<>("Cluster/MemberRemove", false, MemberRemoveResponse.parser());

    @TempDir
    private Path folder;

    @Test
    void aServerIsAddedAndAnotherOneRemoved() throws IOException {
        try (TestCluster cluster = TestCluster.of(3, folder);
                EtcdClient client = cluster.client()) {
            EtcdClient.await(client.put("k", "v"));
            cluster.move(FOUR);
            cluster.start(FOUR);
            Await.until(
                    "it asks to be added",
                    () -> cluster.server(FOUR).trouble().endsWith("to add it, run `quorate admin add 4`"));
            assertEquals(0, cluster.member("add", "4"));
            assertEquals(0, cluster.member("remove", "1"));
            Await.until(
                    "it hears that it was removed",
                    () -> cluster.server(ONE).trouble().startsWith("server 1 was removed from the cluster"));
            long removed = cluster.server(ONE).parts.membership().introduction().folder();
            cluster.stop(ONE);
            Server follower = cluster.server(cluster.other(cluster.leader()));
            // The removed server itself may ask for it. If the leader took this step, it could undo a later admission.
            Await.until("it says that it is done", () -> forgetOne(follower, removed) instanceof Response.Begun);
            // Another cluster with the same name may have a server 1, too.
            assertThrows(CompletionException.class, () -> forgetOne(follower, removed + 1));
            cluster.stop(cluster.leader());
            assertEquals(
                    Optional.of("v"),
                    EtcdClient.await(client.get("k")),
                    "two of three voters are left, and one is the new server");
        }
    }

    private static Response forgetOne(Server server, long askersFolder) {
        byte[] forget = Wire.write(new Request.ChangeMember(ONE, Request.MemberStep.FORGET));
        var headers = Map.of(Connector.CLUSTER, "quorate", Connector.FOLDER, Long.toString(askersFolder));
        try (Connector asker = new Connector(headers, Optional.empty())) {
            return Wire.answer(asker.ask(server.address(), forget, Duration.ofSeconds(60))
                            .join())
                    .response();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aClientsTransferAndRemovalAreDoneWhenTheyAreAnswered() throws IOException {
        try (TestCluster cluster = TestCluster.of(3, folder)) {
            NodeId old = cluster.leader();
            NodeId successor = cluster.other(old);
            Server asked = cluster.server(old);

            asked.parts.view().transfer(successor.name()).join();
            assertEquals(Optional.of(successor), asked.status().leader());

            asked.parts.view().change(Set.of(), Set.of(old.name())).join();
            assertTrue(cluster.server(cluster.leader()).parts.membership().wasRemoved(old));
        }
    }

    @Test
    void aClientOfEtcdAddsALearnerPromotesItAndRemovesIt() throws IOException {
        try (TestCluster cluster = TestCluster.of(3, folder);
                EtcdClient client = cluster.client(cluster.leader())) {
            cluster.move(FOUR);
            cluster.start(FOUR);
            Await.until(
                    "it asks to be added", () -> cluster.server(FOUR).trouble().endsWith("`quorate admin add 4`"));
            MemberAddRequest add = MemberAddRequest.newBuilder()
                    .addPeerURLs("http://" + Addresses.text(cluster.address(FOUR)))
                    .setIsLearner(true)
                    .build();
            Member learner = client.await(ADD, add).getMember();
            assertEquals("4", learner.getName());
            assertTrue(learner.getIsLearner());

            MemberPromoteRequest promote =
                    MemberPromoteRequest.newBuilder().setID(learner.getID()).build();
            assertEquals(
                    List.of("1", "2", "3", "4"),
                    voters(client.await(PROMOTE, promote).getMembersList()));
            String why = assertThrows(CallException.class, () -> client.await(PROMOTE, promote))
                    .getMessage();
            assertTrue(why.contains("can only promote a learner"), why);

            MemberRemoveRequest remove =
                    MemberRemoveRequest.newBuilder().setID(learner.getID()).build();
            assertEquals(
                    List.of("1", "2", "3"), voters(client.await(REMOVE, remove).getMembersList()));
        }
    }

    private static List<String> voters(List<Member> members) {
        return members.stream()
                .filter(member -> !member.getIsLearner())
                .map(Member::getName)
                .sorted()
                .toList();
    }

    /** Server 4 cannot join while another one is down, so the client's change waits. */
    @Test
    void aChangeThatItsClientHasGivenUpDoesNotUndoARemoval() throws IOException {
        try (TestCluster cluster = TestCluster.of(3, folder)) {
            Server leader = cluster.server(cluster.leader());
            cluster.stop(cluster.other(cluster.leader()));
            cluster.move(FOUR);
            cluster.start(FOUR);
            Membership membership = leader.parts.membership();
            Await.until("it asks to be added", () -> membership.applicants().containsKey(FOUR));
            CompletableFuture<?> adding = leader.parts.view().change(Set.of("4"), Set.of());
            Await.until("it is admitted", () -> membership.roster().present().containsKey(FOUR));

            assertEquals(0, cluster.member("remove", "4"));

            String why = assertThrows(CompletionException.class, adding::join).getMessage();
            assertTrue(why.contains("was removed meanwhile"), why);
        }
    }

    /** A new server cannot join while another one is down. Three of five still have a leader, so the change would wait. */
    @Test
    void aServerThatStopsEndsItsChange() throws IOException {
        try (TestCluster cluster = TestCluster.of(5, folder)) {
            NodeId asked = cluster.other(cluster.leader());
            Server server = cluster.server(asked);
            NodeId six = new NodeId("6");
            cluster.stop(cluster.server(cluster.leader()).connected().stream()
                    .filter(id -> !id.equals(asked))
                    .findFirst()
                    .orElseThrow());
            cluster.move(six);
            cluster.start(six);
            Membership leader = cluster.server(cluster.leader()).parts.membership();
            Await.until("it asks to be added", () -> leader.applicants().containsKey(six));
            CompletableFuture<?> adding = server.parts.view().change(Set.of("6"), Set.of());
            Await.until("it is admitted", () -> leader.roster().present().containsKey(six));

            cluster.stop(asked);

            Throwable why = assertThrows(CompletionException.class, adding::join);
            assertInstanceOf(InterruptedException.class, Throwables.getRootCause(why));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"multi-paxos", "zab"})
    void otherProtocolsRefuseToAddAndRemove(String protocol) throws IOException {
        try (TestCluster cluster = new TestCluster(3, folder, ReplicaOptions.DEFAULT, protocol)) {
            assertEquals(2, cluster.member("remove", "1"));
            assertEquals(0, cluster.member("list"));
        }
    }

    @Test
    void othersHearWhereAServerHasMoved() throws IOException {
        try (TestCluster cluster = TestCluster.of(3, folder)) {
            NodeId leader = cluster.leader();
            NodeId moved = cluster.other(leader);
            cluster.stop(moved);
            String before = cluster.address(moved).toString();
            cluster.move(moved);
            assertNotEquals(before, cluster.address(moved).toString());
            cluster.start(moved);
            Await.until(
                    "the leader finds it",
                    () -> cluster.server(leader).connected().contains(moved));
        }
    }
}
