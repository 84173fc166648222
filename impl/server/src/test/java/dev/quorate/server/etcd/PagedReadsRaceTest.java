package dev.quorate.server.etcd;

import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.server.Races;
import org.jetbrains.lincheck.datastructures.BooleanGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads of pages run beside the port's thread, which lets their states expire. */
@Tag("races")
@Tag("full")
@Param(name = "first", gen = BooleanGen.class)
public class PagedReadsRaceTest {
    private static final State STATE = StateMachine.initial();

    private final PagedReads pages = new PagedReads();

    /** The state of revision 1 is about to expire. */
    public PagedReadsRaceTest() {
        pages.keep(1, STATE);
        for (int i = 0; i < PagedReads.SECONDS; i++) {
            pages.secondPassed();
        }
    }

    @Operation
    public void keep(boolean first) {
        pages.keep(first ? 1 : 2, STATE);
    }

    @Operation
    public boolean isKept(boolean first) {
        return pages.kept(first ? 1 : 2).isPresent();
    }

    @Operation(nonParallelGroup = "port")
    public void secondPassed() {
        pages.secondPassed();
    }

    @Operation(nonParallelGroup = "port")
    public void compact() {
        pages.compactedByClient(2);
    }

    @Test
    void aStateIsKeptUntilItExpires() {
        Races.check(getClass());
    }
}
