package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.server.service.CheckedService;
import dev.quorate.server.service.Executed;
import dev.quorate.server.service.OneServer;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.ErrorCode;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.constraints.IntRange;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;

/** Sends every request of ZooKeeper's protocol with any value in any field, and follows it from the wire to apply. */
class ClientPortProperties {
    private static final byte[] PASSWORD = bytes("super:test");
    private static final int PING = -2;

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static CheckedService<Transaction, Outcome, State> service() {
        return new CheckedService<>(new TreeMachine(), TreeMachine.COMMANDS, ClientPortProperties::isInvalid);
    }

    /** ZooKeeper looks for the parent of a new znode before it checks the name. */
    private static boolean isInvalid(Executed<Transaction, Outcome> executed) {
        boolean creates =
                executed.command() instanceof Transaction.Write write && write.operation() instanceof Operation.Create;
        return executed.answer().answer() instanceof Answer.Failed failed
                && (failed.error() == ErrorCode.INVALID_ACL || (failed.error() == ErrorCode.BAD_ARGUMENTS && !creates));
    }

    private static ClientPort open(ReplicatedService<Transaction, Outcome, State> service) throws IOException {
        String superuser = new Authentication(Optional.empty())
                .prove(new AuthPacket(0, "digest", PASSWORD), List.of())
                .get(0)
                .id();
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return ClientPort.open(
                new ClientPort.Config(address, 2000, 1000, Optional.empty(), Optional.of(superuser)),
                service,
                new OneServer(),
                Optional.empty());
    }

    /** A port closes connections until it has published its address. */
    private static RawClient connect(ClientPort port, boolean isSuperuser) throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                RawClient client = RawClient.connected(port.address());
                if (isSuperuser) {
                    client.send(0, OpCode.AUTH, new AuthPacket(0, "digest", PASSWORD));
                }
                return client;
            } catch (EOFException | SocketException e) {
                if (attempt == 10_000) {
                    throw e;
                }
            }
        }
    }

    /** Whether the connection is still open after a request. */
    private static boolean survives(RawClient client, ExtremeRequest request) throws IOException {
        try {
            client.packet(new RequestHeader(1, request.type()), request);
            client.send(PING, OpCode.PING);
            while (client.skip().getXid() != PING) {
                // Events, and the reply.
            }
            return true;
        } catch (EOFException | SocketException e) {
            return false;
        }
    }

    @Property(tries = 4, edgeCases = EdgeCasesMode.NONE)
    void applyNeverThrowsAndNoRequestFailsInternally(
            @ForAll("requests") List<ExtremeRequest> requests, @ForAll boolean isSuperuser) throws IOException {
        var service = service();
        try (ClientPort port = open(service)) {
            RawClient client = connect(port, isSuperuser);
            for (ExtremeRequest request : requests) {
                if (!survives(client, request)) {
                    client.close();
                    client = connect(port, isSuperuser);
                }
            }
            client.close();
            service.check();
            assertEquals(0, port.faults());
        }
    }

    @Provide
    Arbitrary<List<ExtremeRequest>> requests() {
        return Arbitraries.randomValue(ExtremeRequest::draw)
                .list()
                .ofMaxSize(300)
                .withSizeDistribution(RandomDistribution.uniform());
    }

    /** ZooKeeper executes the requests of a session in the order in which they were sent. */
    @Property(tries = 10)
    void lostForwardsChangeNoReply(
            @ForAll("pipelines") List<ExtremeRequest> requests, @ForAll Set<@IntRange(max = 5) Integer> lost)
            throws IOException {
        assertEquals(errors(requests, Set.of()), errors(requests, lost));
    }

    /** Sends all requests and the end of the session at once, and returns the error code of each reply. */
    private static List<Integer> errors(List<ExtremeRequest> requests, Set<Integer> lost) throws IOException {
        try (LocalService service = new LocalService();
                ClientPort port = open(service);
                RawClient client = connect(port, false)) {
            service.loseForwards(lost::contains);
            for (ExtremeRequest request : requests) {
                client.packet(new RequestHeader(1, request.type()), request);
            }
            client.send(2, OpCode.CLOSE_SESSION);
            List<Integer> errors = new ArrayList<>();
            while (errors.size() <= requests.size()) {
                errors.add(client.skip().getErr());
            }
            return errors;
        }
    }

    @Provide
    Arbitrary<List<ExtremeRequest>> pipelines() {
        List<ACL> open = List.of(new ACL(31, new Id("world", "anyone")));
        return Arbitraries.of(
                        new ExtremeRequest(OpCode.CREATE.number, List.of(new CreateRequest("/a", PASSWORD, open, 0))),
                        new ExtremeRequest(OpCode.SET_DATA.number, List.of(new SetDataRequest("/a", PASSWORD, 0))),
                        new ExtremeRequest(OpCode.DELETE.number, List.of(new DeleteRequest("/a", -1))),
                        new ExtremeRequest(OpCode.EXISTS.number, List.of(new ExistsRequest("/a", false))),
                        new ExtremeRequest(OpCode.SYNC.number, List.of(new SyncRequest("/a"))))
                .list()
                .ofMaxSize(8);
    }

    @Example
    void theSuperuserMayWriteAnythingIntoTheConfiguration() throws IOException {
        var write = new SetDataRequest(ServerAddresses.PATH, bytes("server.\nversion=?"), -1);
        var change = new ReconfigRequest(null, "2", null, -1);
        applyNeverThrowsAndNoRequestFailsInternally(
                List.of(
                        new ExtremeRequest(OpCode.SET_DATA.number, List.of(write)),
                        new ExtremeRequest(OpCode.RECONFIG.number, List.of(change))),
                true);
    }

    /** Otherwise a client could make its next write larger than any record of the log. */
    @Example
    void aClientCannotCollectIdentitiesWithoutEnd() throws IOException {
        try (ClientPort port = open(service());
                RawClient client = connect(port, false)) {
            int proved = 0;
            do {
                proved++;
                client.send(0, OpCode.AUTH, new AuthPacket(0, "digest", bytes(proved + ":x")));
            } while (client.skip().getErr() == 0 && proved < 1000);
            assertEquals(1, proved / 100, "a hundred passwords are accepted, but not many more");
        }
    }
}
