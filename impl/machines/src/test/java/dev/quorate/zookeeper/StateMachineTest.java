package dev.quorate.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.zookeeper.Answer.Answers;
import dev.quorate.zookeeper.Answer.Changed;
import dev.quorate.zookeeper.Answer.Children;
import dev.quorate.zookeeper.Answer.Connected;
import dev.quorate.zookeeper.Answer.Created;
import dev.quorate.zookeeper.Answer.Data;
import dev.quorate.zookeeper.Answer.Failed;
import dev.quorate.zookeeper.Answer.Ignored;
import dev.quorate.zookeeper.Change.Kind;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetData;
import dev.quorate.zookeeper.StateMachine.Applied;
import dev.quorate.zookeeper.Transaction.CloseSession;
import dev.quorate.zookeeper.Transaction.MoveSession;
import dev.quorate.zookeeper.Transaction.OpenSession;
import dev.quorate.zookeeper.Transaction.Write;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateMachineTest {
    private static final List<Identity> NOBODY = List.of();

    private State state = StateMachine.initial();
    private final long session =
            ((Connected) apply(new OpenSession("secret", 1000)).answer()).session();
    private long connection = session;
    private long written;

    private Outcome apply(Transaction transaction) {
        Applied applied = StateMachine.apply(state, transaction);
        state = applied.state();
        return applied.outcome();
    }

    private Outcome write(Operation operation) {
        written++;
        return apply(new Write(session, connection, written, 1000 + written, NOBODY, operation));
    }

    private static Create create(String path, CreateMode mode) {
        return new Create(path, Optional.of("x"), Acl.OPEN, mode, -1);
    }

    private static Failed failed(ErrorCode error) {
        return new Failed(error);
    }

    private Stat stat(String path) {
        return ((Data) Reads.getData(state, path, NOBODY)).stat();
    }

    @Test
    void aNewZnodeHasItsNumbersAndItsParentCountsIt() {
        Stat stat = new Stat(2, 2, 1001, 1001, 0, 0, 0, 0, 1, 0, 2);
        assertEquals(
                new Outcome(
                        new Created("/a", stat),
                        List.of(
                                new Change(Kind.CREATED, "/a", Acl.OPEN),
                                new Change(Kind.CHILDREN_CHANGED, "/", Acl.OPEN))),
                write(create("/a", CreateMode.PERSISTENT)));
        assertEquals(new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 2, 2), stat("/"));
    }

    @Test
    void onlyAnAdministratorSeesTheHashOfAPassword() {
        Identity alice = new Identity("digest", "alice:hash");
        Acl readers = new Acl(Acl.READ, Identity.ANYONE);
        List<Acl> acl = List.of(new Acl(Acl.ADMIN, alice), readers);
        write(new Create("/a", Optional.empty(), acl, CreateMode.PERSISTENT, -1));
        assertEquals(new Answer.Acls(acl, stat("/a")), Reads.getAcl(state, "/a", List.of(alice)));
        List<Acl> hidden = List.of(new Acl(Acl.ADMIN, new Identity("digest", "alice:x")), readers);
        assertEquals(new Answer.Acls(hidden, stat("/a")), Reads.getAcl(state, "/a", NOBODY));
    }

    /** A multi that fails changes nothing, so a client can repeat it for ever. Once, that stopped all servers. */
    @Test
    void theCostOfAFailingMultiDoesNotDependOnTheStoredData() {
        write(create("/short", CreateMode.PERSISTENT));
        write(new Create("/long", Optional.of("x".repeat(16 << 20)), Acl.OPEN, CreateMode.PERSISTENT, -1));
        List<Function<String, Operation>> parts = List.of(
                path -> new SetData(path, Optional.empty(), 0),
                path -> new Delete(path, 0),
                path -> new Operation.Check(path, 0),
                path -> create(path + "/child", CreateMode.PERSISTENT));
        for (Function<String, Operation> part : parts) {
            Operation onLong = part.apply("/long");
            assertTrue(10 * cpuNanosToFailAfter(part.apply("/short")) >= cpuNanosToFailAfter(onLong), onLong::toString);
        }
    }

    /** The least of many tries, so that other work on the machine does not matter. */
    private long cpuNanosToFailAfter(Operation part) {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 50; i++) {
            long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            write(new Multi(List.of(part, new Delete("/missing", 0))));
            least = Math.min(least, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start);
        }
        return least;
    }

    @Test
    void aSequenceNumberCountsTheChildrenEverCreated() {
        write(create("/a", CreateMode.PERSISTENT));
        write(create("/a/x", CreateMode.PERSISTENT));
        write(new Delete("/a/x", 0));
        Created created =
                (Created) write(create("/a/n", CreateMode.EPHEMERAL_SEQUENTIAL)).answer();
        assertEquals("/a/n0000000001", created.path());
        assertEquals(session, created.stat().ephemeralOwner());
        assertEquals(3, stat("/a").cversion(), "two children created and one deleted");
    }

    @Test
    void aWriteTakesEffectOnceAndInOrder() {
        Write second = new Write(
                session, connection, 2, 0, NOBODY, new SetData("/a", Optional.empty(), Operation.ANY_VERSION));
        assertEquals(new Ignored(), apply(second).answer(), "the first write is missing");
        write(create("/a", CreateMode.PERSISTENT));
        assertEquals(1, ((Changed) apply(second).answer()).stat().version());
        assertEquals(new Ignored(), apply(second).answer(), "submitted twice");
        assertEquals(5, state.zxid());
    }

    @Test
    void theEndOfASessionDeletesItsEphemerals() {
        write(create("/a", CreateMode.EPHEMERAL));
        write(create("/b", CreateMode.PERSISTENT));
        apply(new CloseSession(session, connection));
        assertEquals(List.of("b", "zookeeper"), ((Children) Reads.getChildren(state, "/", NOBODY)).names());
        assertEquals(
                failed(ErrorCode.SESSION_EXPIRED),
                write(create("/c", CreateMode.PERSISTENT)).answer());
    }

    @Test
    void aSessionMovesWithItsEphemerals() {
        write(create("/a", CreateMode.EPHEMERAL));
        assertEquals(
                failed(ErrorCode.SESSION_EXPIRED),
                apply(new MoveSession(session, "wrong", 1000, 1)).answer());
        apply(new MoveSession(session, "secret", 1000, 2));
        assertEquals(
                failed(ErrorCode.SESSION_MOVED),
                write(create("/late", CreateMode.PERSISTENT)).answer());
        assertEquals(
                failed(ErrorCode.SESSION_MOVED),
                apply(new CloseSession(session, connection)).answer());
        assertEquals(session, stat("/a").ephemeralOwner());
    }

    /** The client creates these znodes, and the server keeps the last one correct. */
    @Test
    void aQuotaShowsHowMuchIsUsed() {
        write(create("/a", CreateMode.PERSISTENT));
        write(create("/zookeeper/quota/a", CreateMode.PERSISTENT));
        write(create("/zookeeper/quota/a/zookeeper_stats", CreateMode.PERSISTENT));
        write(create("/a/b", CreateMode.PERSISTENT));
        Data usage = (Data) Reads.getData(state, "/zookeeper/quota/a/zookeeper_stats", NOBODY);
        assertEquals(Optional.of("count=2,bytes=2"), usage.data());
        assertEquals(15, usage.stat().dataLength());
    }

    @Test
    void anAclCountsTowardsTheSizeOfTheState() {
        long empty = state.bytes();
        List<Acl> acl = List.of(new Acl(Acl.READ, new Identity("digest", "user:" + "x".repeat(100_000))));
        write(new Create("/a", Optional.empty(), acl, CreateMode.PERSISTENT, -1));
        assertTrue(state.bytes() > empty + 100_000);
        write(new Delete("/a", 0));
        assertEquals(empty, state.bytes());
    }

    @Test
    void aFailedMultiChangesNothing() {
        State before = state;
        Answer answer = write(new Multi(List.of(
                        create("/a", CreateMode.PERSISTENT), new Delete("/b", 0), create("/c", CreateMode.PERSISTENT))))
                .answer();
        assertEquals(
                new Answers(List.of(
                        failed(ErrorCode.OK), failed(ErrorCode.NO_NODE), failed(ErrorCode.RUNTIME_INCONSISTENCY))),
                answer);
        assertEquals(before.tree(), state.tree());
    }

    /** Gives the root these counters. */
    private void count(int version, int created) {
        Node root = state.tree().root();
        Content content =
                root.content().withData(Optional.empty(), version, 0, 0).withAcl(Acl.OPEN, version);
        state = state.with(new Tree(Node.of(content, created, 0, root.children())));
    }

    @Test
    void versionsWrapAroundAndSkipTheNumberForAnyVersion() {
        for (int[] step : new int[][] {{Integer.MAX_VALUE, Integer.MIN_VALUE}, {-2, 0}}) {
            count(step[0], 0);
            write(new SetData("/", Optional.empty(), step[0]));
            write(new Operation.SetAcl("/", Acl.OPEN, step[0]));
            assertEquals(
                    List.of(step[1], step[1]),
                    List.of(stat("/").version(), stat("/").aversion()));
        }
    }

    @Test
    void sequenceNumbersWrapAroundAsInZooKeeper() {
        count(0, Integer.MAX_VALUE);
        write(create("/n", CreateMode.PERSISTENT_SEQUENTIAL));
        write(create("/n", CreateMode.PERSISTENT_SEQUENTIAL));
        assertEquals(
                List.of("n-2147483648", "n2147483647", "zookeeper"),
                ((Answer.Children) Reads.getChildren(state, "/", NOBODY)).names());
    }

    @Test
    void aShortListOfPermissionsCannotStandForAHugeOne() {
        List<Identity> client = List.of(new Identity("digest", "u".repeat(4000) + ":x"));
        List<Acl> list = IntStream.range(0, 1000)
                .mapToObj(i -> new Acl(i, new Identity("auth", "")))
                .toList();
        assertEquals(
                Optional.of(ErrorCode.INVALID_ACL),
                RequestValidation.error(new Operation.SetAcl("/", list, -1), client));
    }
}
