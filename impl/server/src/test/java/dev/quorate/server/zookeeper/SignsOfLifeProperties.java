package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.NavigableSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class SignsOfLifeProperties {
    private static final long TICK = 2_000_000_000;

    /** Contacts come at random, pings may be late, and the server may fail after any answer. */
    @Property
    void aClientStopsBelievingInItsSessionBeforeTheLeaderEndsIt(
            @ForAll @IntRange(min = 2, max = 20) int ticks, @ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        long timeout = ticks * TICK;
        SignsOfLife signs = new SignsOfLife(TICK, 0);
        NavigableSet<Long> sent = new TreeSet<>();
        long now = 0;
        long contact = 0;
        while (sent.size() < 100 && signs.mayStay(now, timeout, contact)) {
            sent.add(now);
            signs.add(now, contact);
            if (signs.mayAnswer(now, timeout, contact)) {
                assertTrue(now + timeout * 2 / 3 < sent.floor(contact) + SignsOfLife.patience(timeout, TICK));
            }
            assertTrue(signs.mayAnswer(now, timeout, now), "waits despite a confirmation");
            now += random.nextBoolean()
                    ? timeout / 3
                    : random.nextLong(1, random.nextBoolean() ? timeout : timeout / 3);
            contact = random.nextBoolean() ? contact : random.nextLong(contact, now);
        }
        assertTrue(sent.size() == 100 || now - contact > TICK, "sent away despite a contact");
    }
}
