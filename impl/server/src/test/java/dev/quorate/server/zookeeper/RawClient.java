package dev.quorate.server.zookeeper;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;

/** A client that sends and receives single packets, so that a test can send what a real client would not. */
final class RawClient implements Closeable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Socket socket;
    private final DataOutputStream out;
    private final DataInputStream in;

    RawClient(InetSocketAddress server) throws IOException {
        socket = new Socket(server.getAddress(), server.getPort());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        out = new DataOutputStream(socket.getOutputStream());
        in = new DataInputStream(socket.getInputStream());
    }

    /** A client with a new session. */
    static RawClient connected(InetSocketAddress server) throws IOException {
        RawClient client = new RawClient(server);
        client.connect(new ConnectRequest(0, 0, TIMEOUT_MILLIS, 0, new byte[16], false));
        return client;
    }

    ConnectResponse connect(ConnectRequest request) throws IOException {
        packet(request);
        in.readInt();
        return read(new ConnectResponse());
    }

    int localPort() {
        return socket.getLocalPort();
    }

    /** Sends a request. */
    void send(int number, OpCode code, Record... body) throws IOException {
        Record[] records = new Record[body.length + 1];
        records[0] = new RequestHeader(number, code.number);
        System.arraycopy(body, 0, records, 1, body.length);
        packet(records);
    }

    void packet(Record... records) throws IOException {
        packet(bytes(records));
    }

    void packet(byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        write(bytes);
    }

    static byte[] bytes(Record... records) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Record record : records) {
            record.serialize(BinaryOutputArchive.getArchive(bytes), "");
        }
        return bytes.toByteArray();
    }

    /** Sends any bytes. */
    void write(byte[] bytes) throws IOException {
        out.write(bytes);
        out.flush();
    }

    /** Reads the header of the next reply or event. */
    ReplyHeader header() throws IOException {
        in.readInt();
        return read(new ReplyHeader());
    }

    /** The same, but it pings until then. */
    ReplyHeader pingUntilMore() throws IOException {
        while (true) {
            send(-2, OpCode.PING);
            ReplyHeader header = header();
            if (header.getXid() != -2) {
                return header;
            }
        }
    }

    /** Reads the next reply or event, and returns its header. */
    ReplyHeader skip() throws IOException {
        byte[] packet = new byte[in.readInt()];
        in.readFully(packet);
        ReplyHeader header = new ReplyHeader();
        header.deserialize(BinaryInputArchive.getArchive(new ByteArrayInputStream(packet)), "");
        return header;
    }

    /** Reads a record that follows. */
    <R extends Record> R read(R record) throws IOException {
        record.deserialize(BinaryInputArchive.getArchive(in), "");
        return record;
    }

    /** Reads until the server closes the connection. */
    byte[] rest() throws IOException {
        return in.readAllBytes();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
