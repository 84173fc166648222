package dev.quorate.zookeeper;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteCostTest {
    @Test
    void aFullListHasRoomOnlyForShortAddresses() {
        assertTrue(costOfFullList("255.255.255.255/32") <= WriteCost.MAX);
        assertTrue(costOfFullList("0".repeat(40) + "1.1.1.1") > WriteCost.MAX);
    }

    private static long costOfFullList(String address) {
        List<Acl> list = Collections.nCopies(128, new Acl(Acl.READ, new Identity("ip", address)));
        return WriteCost.of(new Operation.SetAcl("/a", list, -1), List.of());
    }
}
