package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Submission;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.service.ClientMachine;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.Identity;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * Searches for writes after which an old state keeps more memory alive than {@link AppliedState#discardedBytes} says. A slow
 * snapshot or backup holds such a state. JOL measures the objects that only the old state has.
 */
@Tag("long")
class OldStatesProperties {
    private static final int ITEMS = 24;

    enum Ballast {
        NONE,
        NAME,
        DATA,
        ACL
    }

    enum TreeStep {
        SET_DATA,
        SET_ACL,
        CREATE_SIBLING,
        DELETE,
        REPLACE,
        CLOSE_SESSION
    }

    enum KeyStep {
        CREATE,
        PUT,
        KEEP_VALUE,
        DELETE,
        REVOKE,
        COMPACT
    }

    @Tag("full")
    @Property(tries = 50)
    void oldZnodesAreCounted(
            @ForAll TreeStep step,
            @ForAll Ballast ballast,
            @ForAll @IntRange(max = 8) int depth,
            @ForAll @IntRange(min = 1, max = 8) int rounds,
            @ForAll boolean isEphemeral,
            @ForAll boolean isMulti) {
        CreateMode mode = isEphemeral ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT;
        List<Operation> first = new ArrayList<>();
        List<Operation> later = new ArrayList<>();
        for (int item = 0; item < ITEMS; item++) {
            String path = "/" + item;
            for (int level = 0; level < depth; level++) {
                first.add(create(path, Ballast.NONE, CreateMode.PERSISTENT));
                path += "/a";
            }
            path += ballast == Ballast.NAME ? "ж" + "n".repeat(1000) : "";
            first.add(create(path, ballast, mode));
            later.addAll(
                    switch (step) {
                        case SET_DATA -> List.of(new Operation.SetData(path, Optional.of("new"), -1));
                        case SET_ACL -> List.of(new Operation.SetAcl(path, acl(ballast), -1));
                        case CREATE_SIBLING -> List.of(create(path + "s", Ballast.NONE, mode));
                        case DELETE -> List.of(new Operation.Delete(path, -1));
                        case REPLACE -> List.of(new Operation.Delete(path, -1), create(path, ballast, mode));
                        case CLOSE_SESSION -> List.of();
                    });
        }
        var run = new Run<>(new TreeMachine());
        run.apply(new Transaction.OpenSession("secret", 1000));
        run.apply(write(1, new Operation.Multi(first)));
        List<Transaction> writes = new ArrayList<>();
        // A new list leaves no zxid in its znode, so it counts each time.
        for (int round = 0; round < (step == TreeStep.SET_ACL ? 1 : rounds); round++) {
            (isMulti ? List.of(new Operation.Multi(later)) : later)
                    .forEach(each -> writes.add(write(writes.size() + 2, each)));
        }
        long weightBefore = run.applied.weight();
        long excess = run.check(step == TreeStep.CLOSE_SESSION ? List.of(new Transaction.CloseSession(1, 1)) : writes);
        // Too high a count would cancel backups. But what a command does not add to the state always counts as
        // discarded.
        assertTrue(
                excess <= AppliedState.CHARACTERS * (run.applied.weight() - weightBefore), excess + " bytes too many");
    }

    @Example
    void aDeletedZnodeCountsOnlyIfTheOldStateHasIt() {
        oldZnodesAreCounted(TreeStep.REPLACE, Ballast.ACL, 0, 8, false, false);
    }

    @Example
    void copiesOfLeasesCount() {
        oldKeysAreCounted(List.of(KeyStep.DELETE), false, ITEMS, ITEMS);
    }

    private static Transaction write(int number, Operation operation) {
        return new Transaction.Write(1, 1, number, 0, List.of(new Identity("super", "")), operation);
    }

    private static Operation create(String path, Ballast ballast, CreateMode mode) {
        return new Operation.Create(path, Optional.of(value(ballast == Ballast.DATA)), acl(ballast), mode, -1);
    }

    private static String value(boolean isLong) {
        return "v".repeat(isLong ? 2000 : 1);
    }

    private static List<Acl> acl(Ballast ballast) {
        return ballast == Ballast.ACL
                ? IntStream.range(0, 10)
                        .mapToObj(i -> new Acl(Acl.READ, new Identity("digest", "u:" + i)))
                        .toList()
                : Acl.OPEN;
    }

    @Property(tries = 30)
    void oldKeysAreCounted(
            @ForAll @Size(min = 1, max = 3) List<KeyStep> steps,
            @ForAll boolean isLong,
            @ForAll @IntRange(min = 1, max = ITEMS) int leases,
            @ForAll @IntRange(min = 1, max = ITEMS) int batch) {
        var run = new Run<>(new EtcdMachine());
        List<Integer> items = IntStream.rangeClosed(1, ITEMS).boxed().toList();
        for (int item : items) {
            run.apply(new Submission(0, 0, new Request.Grant(item % leases + 1, 60)));
            run.apply(new Submission(
                    0, 0, new Request.Put("k" + item, value(isLong), item % leases + 1, false, false, false)));
        }
        List<Request> requests = new ArrayList<>();
        for (KeyStep step : steps) {
            switch (step) {
                case REVOKE -> items.subList(0, leases).forEach(lease -> requests.add(new Request.Revoke(lease)));
                case COMPACT -> requests.add(new Request.Compact(ITEMS + 1L + requests.size()));
                default ->
                    Lists.partition(Lists.transform(items, item -> change(step, "k" + item)), batch)
                            .forEach(part -> requests.add(new Request.Txn(List.of(), part, List.of())));
            }
        }
        run.check(Lists.transform(requests, request -> new Submission(0, 0, request)));
    }

    private static Request.Operation change(KeyStep step, String key) {
        return step == KeyStep.DELETE
                ? new Request.DeleteRange(KeyRange.of(key), false)
                : new Request.Put(
                        step == KeyStep.CREATE ? key + "n" : key, "", 0, false, step == KeyStep.KEEP_VALUE, false);
    }

    private record Run<C, S>(ClientMachine<C, ?, S> machine, AppliedState<S, ?> applied) {
        Run(ClientMachine<C, ?, S> machine) {
            this(machine, new AppliedState<>(machine, new AppliedState.Listener<S, Object>() {}));
        }

        void apply(C command) {
            applied.apply(Optional.of(machine.commands().write(command)));
        }

        /** Returns by how much the count exceeds twice the memory. */
        long check(List<C> commands) {
            S old = applied.state();
            assertTrue(applied.bytes() > ITEMS * 200, "the state was not built");

            long countedBefore = applied.bytes() + applied.hold();
            commands.forEach(this::apply);
            long counted = applied.bytes() + applied.discardedBytes() - countedBefore;
            long alone = HeapSize.of(old);
            long used = HeapSize.of(old, applied.state()) - alone;
            // The sizes are estimates, and those of the nodes of maps are left out.
            String sizes = "both states take %d bytes more than the %d of the old one, which count as %d"
                    .formatted(used, alone, counted);
            assertTrue(used <= 1.25 * counted + alone / 10.0, sizes);
            return counted - 2 * used;
        }
    }
}
