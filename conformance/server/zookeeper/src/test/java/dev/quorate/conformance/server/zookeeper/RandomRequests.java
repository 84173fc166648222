package dev.quorate.conformance.server.zookeeper;

import dev.quorate.conformance.server.zookeeper.Deployment.Request;
import dev.quorate.server.zookeeper.ExtremeRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.cli.MalformedPathException;
import org.apache.zookeeper.cli.SetQuotaCommand;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.Create2Response;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetAllChildrenNumberResponse;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataResponse;
import org.apache.zookeeper.proto.SyncResponse;

/** Chooses requests. The paths are few, so that requests often concern the same znodes. */
final class RandomRequests {
    private static final List<String> PATHS =
            List.of("/a", "/a", "/a/b", "/a/b", "/a/b/c", "/a/d", "/e", "/e/f", "/", "/zookeeper", "/g-");
    private static final List<List<ACL>> ACLS = List.of(
            Ids.OPEN_ACL_UNSAFE,
            Ids.OPEN_ACL_UNSAFE,
            Ids.OPEN_ACL_UNSAFE,
            Ids.READ_ACL_UNSAFE,
            Ids.CREATOR_ALL_ACL,
            acl(new ACL(Perms.ALL, new Id("ip", "127.0.0.1"))),
            acl(new ACL(Perms.ALL, new Id("ip", "10.0.0.0/8")), new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE)),
            acl(new ACL(Perms.ALL & ~Perms.DELETE, Ids.ANYONE_ID_UNSAFE)),
            acl(new ACL(Perms.ALL, new Id("digest", "nobody"))),
            acl(new ACL(Perms.ALL, new Id("unknown", "x"))));
    private static final List<byte[]> DATA = Arrays.asList(null, new byte[0], text("x"), text("long text"));

    private static final long HOUR_MILLIS = 3_600_000;

    private final Random random;

    /** A request and what it is called in a report. */
    record Named(String name, Request request) {}

    RandomRequests(long seed) {
        random = new Random(seed);
    }

    /** ZooKeeper's client does not accept a list that refuses to look for null. */
    private static List<ACL> acl(ACL... entries) {
        return Arrays.asList(entries);
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** The server deletes a container that has had children at a time of its choice. Nothing is created below {@code /g-}. */
    private CreateMode mode(String path) {
        return any(Arrays.stream(CreateMode.values())
                .filter(mode -> !mode.isContainer() || path.equals("/g-"))
                .toList());
    }

    private int version() {
        return random.nextInt(3) == 0 ? random.nextInt(3) : -1;
    }

    Named next() {
        if (random.nextInt(3) == 0) {
            return extreme();
        }
        String path = any(PATHS);
        boolean watch = random.nextInt(3) == 0;
        String suffix = " " + path + (watch ? " and watch" : "");
        return switch (random.nextInt(26)) {
            case 0, 1, 2, 3, 4 -> create(path);
            case 5, 6 -> delete(path);
            case 7, 8 -> setData(path);
            case 9 -> setAcl(path);
            case 10, 11 -> new Named("exists" + suffix, client -> client.zookeeper.exists(path, watch));
            case 12, 13 ->
                new Named("getData" + suffix, client -> {
                    Stat stat = new Stat();
                    byte[] data = client.zookeeper.getData(path, watch, stat);
                    return Arrays.asList(data, stat);
                });
            case 14, 15 ->
                new Named("getChildren" + suffix, client -> {
                    Stat stat = new Stat();
                    return List.of(new TreeSet<>(client.zookeeper.getChildren(path, watch, stat)), stat);
                });
            case 16 ->
                new Named("getACL " + path, client -> {
                    Stat stat = new Stat();
                    return List.of(client.zookeeper.getACL(path, stat), stat);
                });
            case 17, 18, 23, 24 -> multi();
            case 19 -> new Named("getAllChildrenNumber " + path, client -> client.zookeeper.getAllChildrenNumber(path));
            case 20 ->
                new Named("getEphemerals " + path, client -> new TreeSet<>(client.zookeeper.getEphemerals(path)));
            case 21 -> addWatch(path);
            case 22 -> removeWatches(path);
            default -> other();
        };
    }

    /** A request that goes past the checks of ZooKeeper's client. */
    private Named extreme() {
        ExtremeRequest request = Stream.generate(() -> ExtremeRequest.draw(random))
                .filter(KnownDifferences::isComparable)
                .findFirst()
                .orElseThrow();
        return new Named(request.toString(), client -> {
            Record response = response(request.type());
            int error = client.zookeeper
                    .submitRequest(new RequestHeader(0, request.type()), request, response, null)
                    .getErr();
            boolean isMalformed = error == Code.MARSHALLINGERROR.intValue() || error == Code.BADARGUMENTS.intValue();
            return error == 0 ? response : "error " + (isMalformed ? "malformed" : Code.get(error));
        });
    }

    /** The record for a reply; null if it has none. */
    private static Record response(int type) {
        return switch (type) {
            case OpCode.create -> new CreateResponse();
            case OpCode.create2, OpCode.createTTL -> new Create2Response();
            case OpCode.setData, OpCode.setACL, OpCode.exists -> new SetDataResponse();
            case OpCode.getData -> new GetDataResponse();
            case OpCode.getACL -> new GetACLResponse();
            case OpCode.getChildren, OpCode.getChildren2, OpCode.getEphemerals -> new GetChildrenResponse();
            case OpCode.getAllChildrenNumber -> new GetAllChildrenNumberResponse();
            case OpCode.sync -> new SyncResponse();
            case OpCode.multi, OpCode.multiRead -> new MultiResponse();
            default -> null;
        };
    }

    private Named create(String path) {
        CreateMode mode = mode(path);
        byte[] data = any(DATA);
        List<ACL> acl = any(ACLS);
        return new Named("create " + path + " " + mode + " " + acl, client -> {
            Stat stat = new Stat();
            return List.of(client.zookeeper.create(path, data, acl, mode, stat, mode.isTTL() ? HOUR_MILLIS : -1), stat);
        });
    }

    private Named delete(String path) {
        int version = version();
        return new Named("delete " + path + " " + version, client -> {
            client.zookeeper.delete(path, version);
            return "deleted";
        });
    }

    private Named setData(String path) {
        int version = version();
        byte[] data = any(DATA);
        return new Named("setData " + path + " " + version, client -> client.zookeeper.setData(path, data, version));
    }

    private Named setAcl(String path) {
        int version = version();
        List<ACL> acl = any(ACLS);
        return new Named(
                "setACL " + path + " " + acl + " " + version, client -> client.zookeeper.setACL(path, acl, version));
    }

    private Named multi() {
        boolean reads = random.nextInt(4) == 0;
        List<Op> operations = new ArrayList<>();
        StringBuilder name = new StringBuilder("multi");
        for (int i = random.nextInt(4); i >= 0; i--) {
            String path = any(PATHS);
            Op operation = reads ? read(path) : write(path);
            operations.add(operation);
            name.append(", ")
                    .append(operation.getKind())
                    .append(' ')
                    .append(operation.getType())
                    .append(' ')
                    .append(path);
        }
        return new Named(name.toString(), client -> client.zookeeper.multi(operations));
    }

    private Op read(String path) {
        return random.nextBoolean() ? Op.getData(path) : Op.getChildren(path);
    }

    private Op write(String path) {
        return switch (random.nextInt(4)) {
            case 0 -> {
                CreateMode mode = mode(path);
                yield Op.create(path, any(DATA), any(ACLS), mode, mode.isTTL() ? HOUR_MILLIS : -1);
            }
            case 1 -> Op.delete(path, version());
            case 2 -> Op.setData(path, any(DATA), version());
            default -> Op.check(path, version());
        };
    }

    private Named addWatch(String path) {
        AddWatchMode mode = any(List.of(AddWatchMode.values()));
        return new Named("addWatch " + path + " " + mode, client -> {
            client.zookeeper.addWatch(path, mode);
            return "added";
        });
    }

    private Named removeWatches(String path) {
        WatcherType type = any(List.of(WatcherType.values()));
        return new Named("removeAllWatches " + path + " " + type, client -> {
            client.zookeeper.removeAllWatches(path, type, false);
            return "removed";
        });
    }

    /** What {@code setquota} and {@code listquota} of zkCli do. */
    private Named quota() {
        String path = any(List.of("/a", "/a/b", "/e"));
        StatsTrack limits = new StatsTrack("count=2,bytes=5");
        return new Named("setquota and listquota " + path, client -> {
            try {
                SetQuotaCommand.createQuota(client.zookeeper, path, limits);
            } catch (IllegalArgumentException | MalformedPathException e) {
                return e.getMessage();
            }
            Stat stat = new Stat();
            byte[] usage = client.zookeeper.getData(Quotas.statPath(path), false, stat);
            return List.of(usage, stat, client.zookeeper.getData(Quotas.limitPath(path), false, null));
        });
    }

    private Named other() {
        return switch (random.nextInt(4)) {
            case 3 -> quota();
            case 0 ->
                new Named("addAuthInfo", client -> {
                    client.zookeeper.addAuthInfo("digest", text("user:password"));
                    client.zookeeper.addAuthInfo("ip", text("10.1.2.3"));
                    return "sent";
                });
            case 1 ->
                new Named("whoAmI", client -> {
                    // ZooKeeper returns a set.
                    return client.zookeeper.whoAmI().stream()
                            .map(Object::toString)
                            .sorted()
                            .toList();
                });
            default ->
                new Named("reconnect", client -> {
                    client.zookeeper.testableConnloss();
                    return "disconnected";
                });
        };
    }
}
