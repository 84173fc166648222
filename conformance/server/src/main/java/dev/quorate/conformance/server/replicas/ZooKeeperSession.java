package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Violation;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Outcome;
import dev.quorate.kv.Operation.Put;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;

/** A client of ZooKeeper with a session. Each key is a znode. Its requests enter a server as the bytes of the protocol. */
final class ZooKeeperSession implements ClientSession {
    // The codes of requests and errors.
    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int SYNC = 9;
    private static final int PING = 11;
    private static final int NO_NODE = -101;
    private static final int NODE_EXISTS = -110;
    private static final int SESSION_EXPIRED = -112;

    private static final List<ACL> OPEN = List.of(new ACL(31, new Id("world", "anyone")));
    private static final int ANY_VERSION = -1;

    /** What handles each reply, in the order of the requests. */
    private Deque<Consumer<BinaryInputArchive>> expected;

    private ClientLink link;
    private SimulatedSocket socket;
    private long session;
    private byte[] password = new byte[16];
    private long zxid;
    private int xid;

    /** When the first and the last ping were sent, of a series that was answered without a gap. */
    private long seriesFrom;

    private long seriesTo;

    @Override
    public void connect(ClientLink to, Runnable ready) {
        Deque<Consumer<BinaryInputArchive>> own = new ArrayDeque<>();
        SimulatedSocket opened =
                new SimulatedSocket(packet -> to.toClient(() -> own.remove().accept(archive(packet))), to::lose);
        link = to;
        expected = own;
        socket = opened;
        seriesTo = -TIMEOUT;
        to.toServer(() -> {
            var _ = to.life.frontEnd.register(opened);
            to.life.zookeeper.orElseThrow().accept(opened, Optional.empty());
        });
        to.onClose(() -> {
            var _ = opened.close();
        });
        send(
                in -> {
                    ConnectResponse response = read(in, new ConnectResponse());
                    session = response.getSessionId();
                    password = response.getPasswd();
                    if (session != 0) {
                        ready.run();
                    }
                },
                new ConnectRequest(0, zxid, (int) (TIMEOUT / 1000), session, password, false));
    }

    /** ZooKeeper compares versions, and not values. So the only compare-and-set is the creation of a znode. */
    @Override
    public boolean supports(Operation operation) {
        return !(operation instanceof CompareAndSet cas && cas.expected().isPresent());
    }

    @Override
    public void request(Operation operation, Consumer<Reply> answered) {
        String path = "/" + operation.key();
        Consumer<BinaryInputArchive> reply = in -> answered.accept(reply(operation, in));
        switch (operation) {
            case Put put ->
                send(
                        reply,
                        header(SET_DATA),
                        new SetDataRequest(path, put.value().getBytes(StandardCharsets.UTF_8), ANY_VERSION));
            case CompareAndSet cas ->
                send(
                        reply,
                        header(CREATE),
                        new CreateRequest(path, cas.value().getBytes(StandardCharsets.UTF_8), OPEN, 0));
            case Delete _ -> send(reply, header(DELETE), new DeleteRequest(path, ANY_VERSION));
            default -> {
                // Only a read after a sync is linearizable.
                send(this::header, header(SYNC), new SyncRequest(path));
                send(reply, header(GET_DATA), new GetDataRequest(path, false));
            }
        }
    }

    private Reply reply(Operation operation, BinaryInputArchive in) {
        ReplyHeader header = header(in);
        int error = header.getErr();
        if (error == SESSION_EXPIRED || (error == NO_NODE && operation instanceof Put)) {
            return new NotDone();
        } else if (error != 0 && error != NO_NODE && error != NODE_EXISTS) {
            throw new Violation("NoInternalError", "a valid request is refused", operation + ": error " + error);
        }
        Optional<String> value = error == 0 && operation instanceof Get
                ? Optional.of(new String(read(in, new GetDataResponse()).getData(), StandardCharsets.UTF_8))
                : Optional.empty();
        return new Done(new Outcome(error == 0, value), header.getZxid());
    }

    private RequestHeader header(int code) {
        return new RequestHeader(++xid, code);
    }

    private ReplyHeader header(BinaryInputArchive in) {
        ReplyHeader header = read(in, new ReplyHeader());
        if (header.getZxid() < zxid) {
            throw new Violation(
                    "SessionOrder",
                    "a client sees an older state than before",
                    "%s answers with zxid %,d after %,d".formatted(link.server.id, header.getZxid(), zxid));
        }
        zxid = header.getZxid();
        return header;
    }

    /**
     * A client that pings regularly counts on its session for two thirds of the timeout after each answer. It has no other way
     * to learn of the loss.
     */
    @Override
    public void keepAlive(LongConsumer promised) {
        long sent = link.now();
        send(
                in -> {
                    header(in);
                    seriesFrom = sent - seriesTo > KEEP_ALIVE ? sent : seriesFrom;
                    seriesTo = sent;
                    promised.accept(sent - seriesFrom >= TIMEOUT ? sent + TIMEOUT * 2 / 3 : 0);
                },
                header(PING));
    }

    private void send(Consumer<BinaryInputArchive> reply, Record... records) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            BinaryOutputArchive out = BinaryOutputArchive.getArchive(bytes);
            out.writeInt(0, "length");
            for (Record record : records) {
                record.serialize(out, "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] packet = ByteBuffer.wrap(bytes.toByteArray())
                .putInt(0, bytes.size() - Integer.BYTES)
                .array();
        expected.add(reply);
        SimulatedSocket used = socket;
        link.toServer(() -> used.arrive(packet));
    }

    private static BinaryInputArchive archive(byte[] packet) {
        return BinaryInputArchive.getArchive(
                new ByteArrayInputStream(packet, Integer.BYTES, packet.length - Integer.BYTES));
    }

    private static <R extends Record> R read(BinaryInputArchive in, R record) {
        try {
            record.deserialize(in, "");
            return record;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long id() {
        return session;
    }

    @Override
    public void abandon() {
        session = 0;
    }

    @Override
    public boolean exists(long id, Object state) {
        return ((dev.quorate.zookeeper.State) state).sessions().get(id).isPresent();
    }
}
