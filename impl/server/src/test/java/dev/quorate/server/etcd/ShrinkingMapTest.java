package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.replica.HeapSize;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShrinkingMapTest {
    @Test
    void aBurstLeavesNoTableBehindAndTheOrderStays() {
        Set<Integer> set = ShrinkingMap.newSet();
        IntStream.range(0, 30_000).forEach(each -> set.add(-each));
        IntStream.range(0, 30_000).filter(each -> each % 10_000 > 0).forEach(each -> set.remove(-each));
        assertEquals(List.of(0, -10_000, -20_000), List.copyOf(set));
        assertTrue(HeapSize.of(set) < 1_000);

        IntStream.range(0, 30_000).forEach(set::add);
        set.clear();
        assertTrue(HeapSize.of(set) < 1_000);
    }
}
