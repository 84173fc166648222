package dev.quorate.server.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quorate.testing.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;

/** What a server on this machine shows its clients, as lines of text. It can ask any release. */
final class Contents {
    private Contents() {}

    /** The keys with their history, and the leases. */
    static List<String> ofEtcd(int port) throws IOException {
        List<String> lines = ofKeys(port);
        for (long id : list(post(port, "lease/leases", "{}"), "leases").stream()
                .mapToLong(lease -> number(lease.getAsJsonObject(), "ID"))
                .sorted()
                .toArray()) {
            lines.add(ofLease(port, id));
        }
        return lines;
    }

    /** The changes of each revision that can be read, and then the present keys. */
    static List<String> ofKeys(int port) throws IOException {
        String all = "{'key':'AA==','range_end':'AA==','revision':%d}";
        JsonObject present = post(port, "kv/range", all.formatted(0));
        long last = present.getAsJsonObject("header").get("revision").getAsLong();
        List<String> lines = new ArrayList<>();
        List<String> before = List.of();
        // A restored cluster begins at a very high revision.
        for (long revision = Math.max(1, last - 100); revision <= last; revision++) {
            List<String> keys = keys(post(port, "kv/range", all.formatted(revision)));
            lines.addAll(missing("revision " + revision + " drops ", before, keys));
            lines.addAll(missing("revision " + revision + " has ", keys, before));
            before = keys;
        }
        lines.addAll(keys(present));
        return lines;
    }

    static String ofLease(int port, long id) throws IOException {
        JsonObject lease = post(port, "lease/timetolive", "{'keys':true,'ID':%d}".formatted(id));
        List<String> keys =
                list(lease, "keys").stream().map(Contents::text).sorted().toList();
        return "lease " + id + " ttl=" + number(lease, "grantedTTL") + " keys=" + keys;
    }

    static void put(int port, String key) throws IOException {
        post(port, "kv/put", "{'key':'%s'}".formatted(Base64.getEncoder().encodeToString(key.getBytes(UTF_8))));
    }

    static List<String> missing(String prefix, List<String> these, List<String> others) {
        return these.stream()
                .filter(one -> !others.contains(one))
                .map(prefix::concat)
                .toList();
    }

    private static List<String> keys(JsonObject range) {
        return list(range, "kvs").stream()
                .map(JsonElement::getAsJsonObject)
                .map(kv -> "key %s value=%s create=%s mod=%s version=%s lease=%s"
                        .formatted(
                                text(kv.get("key")),
                                kv.has("value") ? text(kv.get("value")) : "",
                                number(kv, "create_revision"),
                                number(kv, "mod_revision"),
                                number(kv, "version"),
                                number(kv, "lease")))
                .toList();
    }

    /** Returns an empty answer for a compacted revision. */
    private static JsonObject post(int port, String path, String json) throws IOException {
        var http = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + "/v3/" + path).toURL().openConnection();
        http.setDoOutput(true);
        http.getOutputStream().write(json.replace('\'', '"').getBytes(UTF_8));
        boolean isOk = http.getResponseCode() == HttpURLConnection.HTTP_OK;
        try (InputStream in = isOk ? http.getInputStream() : http.getErrorStream()) {
            String answer = new String(in.readAllBytes(), UTF_8);
            if (!isOk && !answer.contains("has been compacted")) {
                throw new IOException(path + ": " + answer);
            }
            return JsonParser.parseString(isOk ? answer : "{}").getAsJsonObject();
        }
    }

    private static List<JsonElement> list(JsonObject message, String field) {
        return message.has(field) ? message.getAsJsonArray(field).asList() : List.of();
    }

    private static long number(JsonObject message, String field) {
        return message.has(field) ? message.get(field).getAsLong() : 0;
    }

    private static String text(JsonElement base64) {
        return text(Base64.getDecoder().decode(base64.getAsString()));
    }

    private static String text(byte[] bytes) {
        String text = new String(bytes, ISO_8859_1);
        if (bytes.length > 100) {
            return "(" + bytes.length + " bytes with hash " + text.hashCode() + ")";
        }
        return text.matches("[ -~]*") ? text : "0x" + HexFormat.of().formatHex(bytes);
    }

    /** All znodes, but for the one with the servers' addresses. */
    static List<String> ofZooKeeper(int port) throws IOException {
        try (Session session = Session.connect(port, 0, new byte[16])) {
            session.send(new RequestHeader(-4, Session.AUTH), new AuthPacket(0, "digest", "ann:pw".getBytes(UTF_8)));
            List<String> lines = new ArrayList<>();
            addTree(session, "/", lines);
            session.send(new RequestHeader(1, Session.CLOSE));
            return lines;
        }
    }

    static void create(int port, String path) throws IOException {
        try (Session session = Session.connect(port, 0, new byte[16])) {
            List<ACL> open = List.of(new ACL(31, new Id("world", "anyone")));
            session.ask(Session.CREATE, new CreateRequest(path, new byte[0], open, 0), new CreateResponse());
        }
    }

    /** Tries to resume a session. */
    static String ofSession(int port, String id, String password) throws IOException {
        try (Session session =
                Session.connect(port, Long.parseLong(id), HexFormat.of().parseHex(password))) {
            return "session " + id + " " + password + (session.connected.getTimeOut() > 0 ? " lives" : " has ended");
        }
    }

    private static void addTree(Session session, String path, List<String> lines) throws IOException {
        var znode = session.ask(Session.GET_DATA, new GetDataRequest(path, false), new GetDataResponse());
        var acl = session.ask(Session.GET_ACL, new GetACLRequest(path), new GetACLResponse());
        lines.add("znode %s data=%s stat=%s acl=%s"
                .formatted(
                        path,
                        znode.getData() == null ? "(null)" : text(znode.getData()),
                        znode.getStat().toString().strip(),
                        acl.getAcl().stream()
                                .map(one -> one.getId().getScheme() + ":"
                                        + one.getId().getId() + ":" + one.getPerms())
                                .toList()));
        var children = session.ask(Session.CHILDREN, new GetChildrenRequest(path, false), new GetChildrenResponse());
        for (String name : children.getChildren().stream().sorted().toList()) {
            String child = (path.equals("/") ? "" : path) + "/" + name;
            if (!child.equals("/zookeeper/config")) {
                addTree(session, child, lines);
            }
        }
    }

    /** A connection with a session of ZooKeeper, which outlives it. */
    private static final class Session implements AutoCloseable {
        static final int CREATE = 1;
        static final int GET_DATA = 4;
        static final int GET_ACL = 6;
        static final int CHILDREN = 8;
        static final int AUTH = 100;
        static final int CLOSE = -11;

        final ConnectResponse connected = new ConnectResponse();
        private final Socket socket;

        private Session(Socket socket) {
            this.socket = socket;
        }

        /** A server hangs up until it is in contact with a leader. */
        static Session connect(int port, long id, byte[] password) throws IOException {
            while (true) {
                Session session = new Session(new Socket(InetAddress.getLoopbackAddress(), port));
                try {
                    session.connected.deserialize(
                            session.send(new ConnectRequest(0, 0, 40_000, id, password, false)), "");
                    return session;
                } catch (EOFException | SocketException e) {
                    session.close();
                    Await.sleep(50);
                }
            }
        }

        <R extends Record> R ask(int code, Record request, R answer) throws IOException {
            InputArchive in = send(new RequestHeader(1, code), request);
            ReplyHeader header = new ReplyHeader();
            header.deserialize(in, "");
            if (header.getErr() != 0) {
                throw new IOException("error " + header.getErr() + " for " + request);
            }
            answer.deserialize(in, "");
            return answer;
        }

        InputArchive send(Record... records) throws IOException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            for (Record record : records) {
                record.serialize(BinaryOutputArchive.getArchive(out), "");
            }
            ByteBuffer packet = ByteBuffer.allocate(Integer.BYTES + out.size());
            socket.getOutputStream()
                    .write(packet.putInt(out.size()).put(out.toByteArray()).array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return BinaryInputArchive.getArchive(new ByteArrayInputStream(in.readNBytes(in.readInt())));
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
