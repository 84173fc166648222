package dev.quorate.etcd;

import dev.quorate.etcd.Request.Compact;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Grant;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Revoke;
import dev.quorate.etcd.Request.Txn;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Random requests on a few keys. Many succeed, and some are impossible. */
final class RandomRequests {
    private static final int LEASES = 4;
    private static final List<Compare.Result> RESULTS = List.of(Compare.Result.values());
    private static final List<Compare.Field> FIELDS = List.of(Compare.Field.values());

    private final Random random;

    RandomRequests(long seed) {
        random = new Random(seed);
    }

    Request next(State s) {
        return switch (random.nextInt(30)) {
            case 0 -> new Compact(s.revision() - random.nextInt(40));
            case 1, 2 -> new Grant(lease(), 60);
            case 3 -> new Revoke(lease());
            default -> operation(0);
        };
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private long lease() {
        return random.nextInt(LEASES);
    }

    private String key() {
        return String.valueOf((char) ('a' + random.nextInt(10)));
    }

    /** One key, several keys, all from a key on, or nothing. */
    KeyRange range() {
        return new KeyRange(key(), any(List.of("", "", key(), "\0")));
    }

    private Operation operation(int depth) {
        int kind = random.nextInt(depth < 2 ? 20 : 17);
        if (kind < 12) {
            boolean keepsValue = random.nextInt(5) == 0;
            boolean keepsLease = random.nextInt(5) == 0;
            return new Put(
                    key(),
                    keepsValue ? "" : "value " + random.nextInt(100),
                    keepsLease ? 0 : lease(),
                    random.nextBoolean(),
                    keepsValue,
                    keepsLease);
        } else if (kind < 17) {
            return new DeleteRange(range(), random.nextBoolean());
        }
        Compare condition = new Compare.Metadata(range(), any(RESULTS), any(FIELDS), lease());
        return new Txn(List.of(condition), operations(depth), operations(depth));
    }

    private List<Operation> operations(int depth) {
        return Stream.generate(() -> operation(depth + 1))
                .limit(random.nextInt(4))
                .toList();
    }

    boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }
}
