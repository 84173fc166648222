package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Decoder.MalformedException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterContainer;

/** Checks all engines in random runs. Takes about ten seconds. */
class AdapterProperties {
    private static final Map<TestAdapters, Map<String, Integer>> COUNTS = new TreeMap<>();

    @Property(tries = 20)
    void theDiskHasWhatRestartKeepsAndMessagesSurviveEncoding(@ForAll TestAdapters engines, @ForAll Random random) {
        Cores<?, ?, ?> cores = new Cores<>(engines, random);
        cores.run(1000);
        Map<String, Integer> sum = COUNTS.computeIfAbsent(engines, e -> new TreeMap<>());
        cores.counts().forEach((what, count) -> sum.merge(what, count, Integer::sum));
    }

    @Property(tries = 1000)
    void arbitraryBytesAreReadOrRefused(@ForAll TestAdapters engines, @ForAll byte[] bytes) {
        ProtocolAdapter<?, ?, ?> adapter = engines.small(() -> 0, commands -> commands);
        refusedAtMost(() -> adapter.codec().messages().readLast(new Decoder(ByteBuffer.wrap(bytes))));
        refusedAtMost(() -> replay(adapter, bytes));
    }

    private static <S, E, M> void replay(ProtocolAdapter<S, E, M> adapter, byte[] bytes) {
        NodeId node = TestAdapters.NODES.get(0);
        adapter.codec().replay(adapter.protocol().initial(node), new Decoder(ByteBuffer.wrap(bytes)));
    }

    private static void refusedAtMost(Runnable read) {
        try {
            read.run();
        } catch (MalformedException | IllegalArgumentException e) {
            assertTrue(!e.getMessage().isEmpty(), "the exception has no message");
        }
    }

    /** Without enough events, the runs above would test nothing. */
    @AfterContainer
    static void theRunsCoveredEverything() {
        COUNTS.forEach((engines, counts) -> {
            List<String> expected = List.of(
                    "leaders",
                    "commits",
                    "compactions",
                    "restarts",
                    "reads begun",
                    "messages lost",
                    "malformed",
                    "snapshots installed");
            for (String what : expected) {
                assertTrue(counts.getOrDefault(what, 0) > 0, () -> engines + ": no " + what + " in " + counts);
            }
        });
    }
}
