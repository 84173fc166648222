package dev.quorate.judge.rafts.jraft;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What varies from run to run.
 *
 * @param slowThread part of the name of the thread that lags behind the others
 * @param changesMany whether a membership change may add or remove several nodes
 */
record Settings(String slowThread, boolean changesMany, int callMillis, int batch, boolean pipelines) {
    static final int TICK_MILLIS = 100;
    static final int ELECTION_MILLIS = 400;

    static Settings of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return new Settings(
                List.of("LogManager", "FSMCaller", "none").get(random.nextInt(3)),
                random.nextBoolean(),
                ELECTION_MILLIS << random.nextInt(3),
                1 << random.nextInt(5),
                random.nextInt(4) > 0);
    }

    NodeOptions options() {
        NodeOptions options = new NodeOptions();
        options.setSnapshotUri("memory");
        options.setSnapshotIntervalSecs(0);
        options.setElectionTimeoutMs(ELECTION_MILLIS);
        options.setRpcDefaultTimeout(callMillis);
        options.setRpcInstallSnapshotTimeout(callMillis);
        RaftOptions raft = options.getRaftOptions();
        raft.setElectionHeartbeatFactor(ELECTION_MILLIS / TICK_MILLIS);
        // The library would draw this delay from ThreadLocalRandom. Timers adds a seeded one.
        raft.setMaxElectionDelayMs(1);
        raft.setDisruptorBufferSize(64);
        raft.setMaxEntriesSize(batch);
        raft.setReplicatorPipeline(pipelines);
        return options;
    }
}
