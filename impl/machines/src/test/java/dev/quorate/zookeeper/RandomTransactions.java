package dev.quorate.zookeeper;

import dev.quorate.zookeeper.Operation.Check;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetAcl;
import dev.quorate.zookeeper.Operation.SetData;
import dev.quorate.zookeeper.Transaction.CloseSession;
import dev.quorate.zookeeper.Transaction.DeleteUnused;
import dev.quorate.zookeeper.Transaction.MoveSession;
import dev.quorate.zookeeper.Transaction.NoOp;
import dev.quorate.zookeeper.Transaction.OpenSession;
import dev.quorate.zookeeper.Transaction.SetConfiguration;
import dev.quorate.zookeeper.Transaction.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Random transactions of which most fit the state, so that many of them succeed. */
final class RandomTransactions {
    private static final List<String> NAMES = List.of("a", "b", "é", "c-", "zookeeper", "..");
    private static final Identity USER = new Identity("digest", "user:hash");

    private final Random random;

    RandomTransactions(long seed) {
        random = new Random(seed);
    }

    /** A transaction that is submitted when the state is like this. */
    Transaction next(State s) {
        List<Long> ids = new ArrayList<>(s.sessions().byId().keySet());
        int kind = random.nextInt(40);
        if (ids.isEmpty() || kind == 0) {
            return new OpenSession("secret", 1000);
        }
        long id = pick(ids);
        Session session = s.sessions().byId().get(id);
        return switch (kind) {
            case 1 -> new MoveSession(id, oneIn(5) ? "wrong" : "secret", 2000, random.nextLong());
            case 2 -> new CloseSession(id, oneIn(5) ? 0 : session.connection());
            case 3 -> new DeleteUnused(path(s), random.nextInt(3000));
            case 4 -> new SetConfiguration("server.1=localhost", random.nextInt(3000));
            case 5 -> new NoOp();
            default ->
                new Write(
                        oneIn(50) ? 1 << 30 : id,
                        oneIn(50) ? 0 : session.connection(),
                        session.written() + (oneIn(50) ? random.nextInt(3) : 1),
                        random.nextInt(3000),
                        random.nextBoolean() ? List.of(USER, new Identity("ip", "10.1.2.3")) : List.of(),
                        oneIn(5)
                                ? new Multi(List.of(operation(s), operation(s), operation(s))
                                        .subList(0, random.nextInt(4)))
                                : operation(s));
        };
    }

    private Operation operation(State s) {
        String path = path(s);
        return switch (random.nextInt(10)) {
            case 0, 1, 2, 3, 4 -> create(path);
            case 5, 6 -> new Delete(path, version());
            case 7 -> new SetAcl(path, acl(), version());
            case 8 -> new Check(path, version());
            default -> new SetData(path, data(), version());
        };
    }

    private Create create(String parent) {
        CreateMode mode = pick(List.of(CreateMode.values()));
        return new Create(Path.child(parent, pick(NAMES)), data(), acl(), mode, mode.hasTimeToLive() ? 1000 : -1);
    }

    private List<Acl> acl() {
        return switch (random.nextInt(10)) {
            case 0 -> List.of(new Acl(random.nextInt(32), new Identity("auth", "")));
            case 1 -> List.of(new Acl(31, USER), new Acl(Acl.READ, new Identity("ip", "10.0.0.0/8")));
            case 2 -> List.of();
            default -> Acl.OPEN;
        };
    }

    private Optional<String> data() {
        return oneIn(10) ? Optional.empty() : Optional.of("x\u00ff".repeat(random.nextInt(5)));
    }

    private int version() {
        return random.nextInt(3) - 1;
    }

    /** The path of a znode, or sometimes of a child that may not exist. */
    private String path(State s) {
        String path = Path.ROOT;
        Node node = s.tree().root();
        while (!node.children().isEmpty() && !oneIn(4)) {
            String name = pick(List.copyOf(node.children().keySet()));
            path = Path.child(path, name);
            node = node.child(name).orElseThrow();
        }
        return oneIn(5) ? Path.child(path, pick(NAMES)) : path;
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
