package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Submission;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.replica.HeapSize;
import dev.quorate.server.snapshots.SnapshotFile;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.Identity;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Transaction;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/**
 * Searches for a state that takes more memory than the quota counts. A client repeats a few requests many times. JOL then
 * measures the objects of the state, and those of its copy from a snapshot.
 */
class QuotaProperties {
    private static final int ROUNDS = 25;

    /** The counts are estimates: they ignore padding, for example. */
    private static final double TOLERANCE = 1.25;

    enum KeyStep {
        GRANT,
        PUT,
        PUT_WITH_LEASE,
        KEEP_VALUE,
        DELETE,
        REVOKE,
        COMPACT
    }

    @Property(tries = 10)
    void itCountsTheMemoryOfKeysAndLeases(
            @ForAll @Size(min = 1, max = 5) List<KeyStep> steps,
            @ForAll("bytes") String prefix,
            @ForAll("bytes") String value)
            throws IOException {
        var run = new Run<>(new EtcdMachine());
        run.apply(new Submission(0, 0, new Request.Grant(-1, 60)));
        for (int round = 1000; round < 1000 + ROUNDS; round++) {
            String key = prefix + round;
            for (KeyStep step : steps) {
                long lease = run.state.leases().byId().lastKey();
                Request request = switch (step) {
                    case GRANT -> new Request.Grant(round, 60);
                    case PUT -> Request.Put.of(key, value);
                    case PUT_WITH_LEASE -> new Request.Put(key, value, lease, false, false, false);
                    case KEEP_VALUE -> new Request.Put(key, "", 0, false, true, true);
                    case DELETE -> new Request.DeleteRange(KeyRange.of(key), false);
                    case REVOKE -> new Request.Revoke(round);
                    case COMPACT -> new Request.Compact(run.state.revision());
                };
                run.apply(new Submission(0, 0, request));
            }
        }
        run.check();
    }

    /** Once, a block of the history kept the values before its first event. */
    @Example
    void aCompactionFreesAllThatItDrops() throws IOException {
        var run = new Run<>(new EtcdMachine());
        for (int i = 0; i < 40; i++) {
            run.apply(new Submission(0, 0, Request.Put.of("k", i < 20 ? "x".repeat(10_000) : "")));
        }
        run.apply(new Submission(0, 0, new Request.Compact(25)));
        run.check();
    }

    record Znode(String name, String data, List<Acl> acl) {
        Operation create(String path, CreateMode mode) {
            return new Operation.Create(path, Optional.of(data), acl, mode, mode.hasTimeToLive() ? 1000 : -1);
        }
    }

    @Property(tries = 10)
    void itCountsTheMemoryOfZnodesAndSessions(
            @ForAll("znodes") Znode parent,
            @ForAll("znodes") Znode child,
            @ForAll CreateMode mode,
            @ForAll boolean changesAcls,
            @ForAll boolean opensSessions)
            throws IOException {
        var run = new Run<>(new TreeMachine());
        Transaction open = new Transaction.OpenSession("p".repeat(16), 4000);
        run.apply(open);
        String folder = "/f" + parent.name();
        List<Operation> operations = new ArrayList<>(List.of(parent.create(folder, CreateMode.PERSISTENT)));
        for (int round = 0; round < ROUNDS; round++) {
            String path = folder + "/" + child.name() + round;
            operations.add(child.create(path, mode));
            if (changesAcls && !mode.isSequential()) {
                operations.add(new Operation.SetAcl(path, parent.acl(), Operation.ANY_VERSION));
            }
            if (opensSessions) {
                run.apply(open);
            }
        }
        List<Identity> superuser = List.of(new Identity("super", ""));
        for (int i = 0; i < operations.size(); i++) {
            Answer answer = run.apply(new Transaction.Write(1, 1, i + 1, 0, superuser, operations.get(i)))
                    .answer();
            assertFalse(answer instanceof Answer.Failed, answer::toString);
        }
        run.check();
    }

    @Provide
    Arbitrary<String> bytes() {
        return Arbitraries.of(0, 1, 1000).map("x"::repeat);
    }

    /** One letter beyond Latin-1 doubles the size of a string. */
    @Provide
    Arbitrary<Znode> znodes() {
        Arbitrary<String> text =
                Combinators.combine(bytes(), Arbitraries.of("", "ж")).as(String::concat);
        Arbitrary<List<Acl>> acls = Combinators.combine(text, Arbitraries.of(1, 5))
                .as((user, count) -> IntStream.range(0, count)
                        .mapToObj(i -> new Acl(Acl.READ, new Identity("digest", user + "u:" + i)))
                        .toList());
        return Combinators.combine(text, bytes(), Arbitraries.oneOf(Arbitraries.just(Acl.OPEN), acls))
                .as(Znode::new);
    }

    /** Each command goes through its bytes, so that the state shares no objects with the test. */
    private static final class Run<C, A, S> {
        private final ClientMachine<C, A, S> machine;
        private S state;

        Run(ClientMachine<C, A, S> machine) {
            this.machine = machine;
            state = machine.initial();
        }

        A apply(C command) {
            var applied = machine.apply(state, machine.commands().write(command));
            state = applied.state();
            return applied.answer().answer();
        }

        void check() throws IOException {
            // As after a change of leader.
            state = machine.withSilent(
                    state,
                    silent -> silent.at(1000)
                            .withAll(machine.view(state, 0, 0).sessions().keySet()));
            check("the state", state);
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            new Backup<>("test", machine, state)
                    .snapshot(ClusterIdentity.NONE)
                    .write(machine, Channels.newChannel(file));
            var in = Channels.newChannel(new ByteArrayInputStream(file.toByteArray()));
            check(
                    "its snapshot",
                    SnapshotFile.read(machine, in, Path.of("snapshot")).state());
        }

        private void check(String what, S measured) {
            long counted = machine.summary(measured).bytes();
            long used = HeapSize.of(measured);
            assertTrue(
                    used <= 2000 + TOLERANCE * counted, what + " takes " + used + " bytes, and counts as " + counted);
        }
    }
}
