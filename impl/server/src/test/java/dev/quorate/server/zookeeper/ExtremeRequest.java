package dev.quorate.server.zookeeper;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.jute.InputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;

/**
 * A request of ZooKeeper's protocol whose fields have values from their whole range, also those that ZooKeeper's client
 * refuses to send. The fields are taken from the constructor of each record, so none can be forgotten.
 *
 * @param type the number of the request
 * @param body the records after the header
 */
public record ExtremeRequest(int type, List<Record> body) implements Record {
    private static final Map<OpCode, Class<? extends Record>> BODIES = new EnumMap<>(Map.ofEntries(
            Map.entry(OpCode.CREATE, CreateRequest.class),
            Map.entry(OpCode.CREATE2, CreateRequest.class),
            Map.entry(OpCode.CREATE_CONTAINER, CreateRequest.class),
            Map.entry(OpCode.CREATE_TTL, CreateTTLRequest.class),
            Map.entry(OpCode.DELETE, DeleteRequest.class),
            Map.entry(OpCode.SET_DATA, SetDataRequest.class),
            Map.entry(OpCode.SET_ACL, SetACLRequest.class),
            Map.entry(OpCode.CHECK, CheckVersionRequest.class),
            Map.entry(OpCode.EXISTS, ExistsRequest.class),
            Map.entry(OpCode.GET_DATA, GetDataRequest.class),
            Map.entry(OpCode.GET_ACL, GetACLRequest.class),
            Map.entry(OpCode.GET_CHILDREN, GetChildrenRequest.class),
            Map.entry(OpCode.GET_CHILDREN2, GetChildren2Request.class),
            Map.entry(OpCode.GET_EPHEMERALS, GetEphemeralsRequest.class),
            Map.entry(OpCode.GET_ALL_CHILDREN_NUMBER, GetAllChildrenNumberRequest.class),
            Map.entry(OpCode.SYNC, SyncRequest.class),
            Map.entry(OpCode.RECONFIG, ReconfigRequest.class),
            Map.entry(OpCode.AUTH, AuthPacket.class),
            Map.entry(OpCode.ADD_WATCH, AddWatchRequest.class),
            Map.entry(OpCode.CHECK_WATCHES, CheckWatchesRequest.class),
            Map.entry(OpCode.REMOVE_WATCHES, RemoveWatchesRequest.class),
            Map.entry(OpCode.SET_WATCHES, SetWatches.class),
            Map.entry(OpCode.SET_WATCHES2, SetWatches2.class)));

    private static final List<OpCode> SUPPORTED = List.copyOf(EnumSet.complementOf(EnumSet.of(OpCode.SASL)));
    private static final List<OpCode> WRITES =
            List.of(OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_TTL, OpCode.DELETE, OpCode.SET_DATA, OpCode.CHECK);
    private static final List<OpCode> READS = List.of(OpCode.GET_DATA, OpCode.GET_CHILDREN);

    private static final List<String> PATHS = List.of("/a", "/a", "/a/b", "/a/b/c", "/e", "/e/f");
    private static final List<String> TEXTS = Arrays.asList(
            null,
            "",
            " ",
            "/",
            "//",
            "a",
            "a/b",
            "/a/",
            "/a//b",
            "/.",
            "/a/..",
            "/a\0",
            "/\u001f",
            "/\u00e4",
            "/\u4e2d",
            "/\ud83d\ude00",
            "/\ufffd",
            "/zookeeper",
            "/zookeeper/config",
            "/zookeeper/quota/a/zookeeper_stats",
            "/" + "z".repeat(300_000),
            "/a".repeat(10_000),
            "server.",
            "version=",
            "server.2=a:1:2");
    private static final List<String> SCHEMES =
            Arrays.asList(null, "", "world", "auth", "auth", "digest", "ip", "x509", "super");
    private static final List<String> IDS = Arrays.asList(
            null,
            "",
            "anyone",
            ":",
            "a:",
            ":b",
            "a:b",
            "a:b:c",
            "CN=a",
            "127.0.0.1",
            "127.0.0.1/",
            "0.0.0.0/0",
            "1.2.3.4/33",
            "1.2.3.4/-1",
            "1.2.3",
            "1.2.3.256",
            "::1",
            "::/0",
            "1::2::3",
            "::1/129");
    private static final List<Long> NUMBERS = List.of(
            -2L,
            -1L,
            0L,
            1L,
            2L,
            3L,
            4L,
            5L,
            6L,
            7L,
            (1L << 31) - 1,
            1L << 31,
            (1L << 40) - 1,
            1L << 40,
            Long.MIN_VALUE,
            Long.MAX_VALUE);

    /** Any request. */
    public static ExtremeRequest draw(Random random) {
        OpCode code = any(random, random.nextBoolean() ? SUPPORTED : WRITES);
        code = random.nextInt(8) == 0 ? OpCode.MULTI : code;
        return new ExtremeRequest(random.nextInt(100) == 0 ? random.nextInt() : code.number, body(random, code));
    }

    private static List<Record> body(Random random, OpCode code) {
        List<Record> body = new ArrayList<>();
        if (code == OpCode.MULTI || code == OpCode.MULTI_READ) {
            for (int i = random.nextInt(4); i > 0; i--) {
                List<OpCode> usual = code == OpCode.MULTI ? WRITES : READS;
                OpCode part = any(random, random.nextInt(20) == 0 ? SUPPORTED : usual);
                body.add(new MultiHeader(part.number, false, -1));
                body.addAll(body(random, part));
            }
            body.add(Multi.END);
        } else if (code == OpCode.AUTH && random.nextBoolean()) {
            body.add(new AuthPacket(0, "digest", (byte[]) value(random, byte[].class)));
        } else if (BODIES.containsKey(code)) {
            body.add(record(random, BODIES.get(code)));
        }
        return body;
    }

    private static Record record(Random random, Class<? extends Record> type) {
        Constructor<?> full = Stream.of(type.getConstructors())
                .max(Comparator.comparingInt(Constructor::getParameterCount))
                .orElseThrow();
        try {
            return type.cast(full.newInstance(Stream.of(full.getGenericParameterTypes())
                    .map(field -> value(random, field))
                    .toArray()));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot create " + type, e);
        }
    }

    /** Most values are ordinary, so that the checks of one field do not hide those of the next. */
    private static Object value(Random random, Type type) {
        boolean usual = random.nextInt(3) > 0;
        if (type == String.class) {
            return any(random, usual ? PATHS : TEXTS);
        } else if (type == byte[].class) {
            String text = any(random, usual ? PATHS : TEXTS);
            return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
        } else if (type == int.class) {
            return usual ? random.nextInt(-1, 2) : any(random, NUMBERS).intValue();
        } else if (type == long.class) {
            return any(random, NUMBERS);
        } else if (type == boolean.class) {
            return random.nextBoolean();
        } else if (type == ACL.class) {
            int permissions = random.nextBoolean() ? 31 : random.nextInt();
            return usual
                    ? new ACL(31, new Id("world", "anyone"))
                    : new ACL(permissions, new Id(any(random, SCHEMES), any(random, IDS)));
        }
        Type element = ((ParameterizedType) type).getActualTypeArguments()[0];
        int size = usual ? 1 : random.nextInt(-1, 4);
        return size < 0
                ? null
                : Stream.generate(() -> value(random, element)).limit(size).toList();
    }

    private static <T> T any(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** By identity, because ZooKeeper's records cannot compare or hash fields that are null. */
    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    @Override
    public void serialize(OutputArchive archive, String tag) throws IOException {
        for (Record record : body) {
            record.serialize(archive, tag);
        }
    }

    @Override
    public void deserialize(InputArchive archive, String tag) {
        throw new UnsupportedOperationException("only for sending");
    }

    /** One line, in which long values are cut short. */
    @Override
    public String toString() {
        return OpCode.of(type).map(OpCode::name).orElse("request " + type) + " "
                + body.toString().replace("\n", "").replaceAll("(z|7a|/a|2f61){20,}+", "$1...");
    }
}
