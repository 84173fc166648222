package dev.quorate.conformance.server.processes;

import dev.quorate.conformance.server.processes.ServerProgram.Role;
import dev.quorate.testing.Proxy.Condition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A cluster of our servers that are killed, suspended, cut off and replaced. The caller brings the clients. */
public final class FaultyCluster implements AutoCloseable {

    /** So few entries that a server which comes back often needs a snapshot. */
    private static final String COMPACT_EVERY = "400";

    final Processes servers;
    final LeaderWatch leaders;
    final Optional<BulkData> bulkData;
    final Operator operator;
    final Nemesis nemesis;

    /**
     * Starts a cluster with an empty state, without faults.
     *
     * @param folder an empty folder for data, traces and logs
     * @param answered how many requests the cluster has answered. Faults wait for answers.
     */
    public FaultyCluster(QuorateProgram program, int size, long seed, Path folder, LongSupplier answered)
            throws IOException {
        this(program, size, seed, folder, answered, 0, (what, where) -> {});
    }

    /**
     * The same, for a state of any size.
     *
     * @param stateBytes if this is not 0, the servers write no traces, which would contain the whole state
     * @param faults receives each fault, such as {@code kill} and {@code server 1}
     */
    FaultyCluster(
            QuorateProgram program,
            int size,
            long seed,
            Path folder,
            LongSupplier answered,
            long stateBytes,
            BiConsumer<String, String> faults)
            throws IOException {
        QuorateProgram limited = program.withJvm(server -> ChildProcess.SHORT_LIVED)
                .withJvm(server -> List.of("-Xmx" + BulkData.heap(stateBytes)))
                .withOptions(server -> stateBytes > 0
                        ? List.of()
                        : List.of(
                                "--compact-every",
                                COMPACT_EVERY,
                                "--trace",
                                server.file("ndjson").toString()));
        servers = Processes.withProxies(limited, size, folder);
        leaders = new LeaderWatch(servers, program.name());
        bulkData = stateBytes > 0 ? Optional.of(new BulkData(servers.endpoints(), stateBytes)) : Optional.empty();
        operator = new Operator(servers, program, leaders, bulkData);
        nemesis = new Nemesis(servers, stateBytes, new FaultSchedule(seed), leaders, answered, faults, operator);
        servers.startAll();
    }

    /** Where clients connect, as HOST:PORT. */
    public List<String> addresses() {
        return servers.addresses();
    }

    /**
     * Causes some faults, and more until the clients have seen enough. Then waits until all servers have applied what was
     * committed. Clients may go on.
     *
     * @throws AssertionError if a server does not recover, or is in bad health
     */
    public void suffer(int faults, BooleanSupplier enough, Duration timeout) {
        nemesis.begin();
        servers.await(
                "there were " + faults + " faults, and the clients have seen enough",
                timeout,
                () -> nemesis.count() >= faults && enough.getAsBoolean());
        nemesis.end();
        servers.within(timeout, () -> !operator.isBusy() && leaders.leader().isPresent());
        long committed = leaders.committed();
        servers.await("all servers have applied entry " + committed, timeout, () -> leaders.haveApplied(committed));
        List<String> problems = problems();
        if (operator.isBusy()) {
            problems.add("a server that has lost its disk does not take part again; see " + operator.log());
        }
        if (!problems.isEmpty()) {
            throw new AssertionError(String.join("\n", problems));
        }
    }

    /** Waits until there is a leader, and returns its place among the {@link #addresses}. */
    public int leader() {
        return servers.awaitServer(Role.LEADER);
    }

    /** Cuts a server off from the others, for good and without closing a connection. Clients still reach it. */
    public void cutOff(int server) {
        servers.cut(link -> link.from() == server || link.to() == server, Condition.STALLED);
    }

    /** The faults that could not be caused, and the servers that are in bad health. */
    List<String> problems() {
        List<String> problems = new ArrayList<>(Health.problems(servers, nemesis.stateBytes));
        nemesis.failure().or(operator::failure).ifPresent(why -> problems.add("could not cause a fault: " + why));
        return problems;
    }

    @Override
    public void close() {
        nemesis.close();
        operator.close();
        bulkData.ifPresent(BulkData::close);
        leaders.close();
        servers.close();
    }
}
