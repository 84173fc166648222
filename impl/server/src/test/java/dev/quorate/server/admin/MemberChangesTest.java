package dev.quorate.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Request.MemberStep;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.members.Membership;
import dev.quorate.server.turns.Configuration.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberChangesTest {
    private static final NodeId LOST = new NodeId("3");

    /** A leader that takes the old process of a server for connected, for as long as it can. */
    private static final class SlowToNotice implements MemberChanges.Cluster {
        final List<MemberStep> steps = new ArrayList<>();
        private long micros;

        @Override
        public Response.Members members() {
            Condition condition =
                    micros > Membership.SILENT_MICROS && steps.isEmpty() ? Condition.NEW : Condition.CONNECTED;
            return new Response.Members(
                    true, true, List.of(new Response.MemberStatus(LOST, "c:1", Role.VOTER, condition)));
        }

        @Override
        public void change(NodeId member, MemberStep step) {
            steps.add(step);
        }

        @Override
        public void pause(long millis) {
            micros += 1000 * millis;
        }
    }

    @Test
    void theOldProcessDoesNotPassForItsReplacement() {
        SlowToNotice cluster = new SlowToNotice();
        new MemberChanges(cluster, doing -> {}, Duration.ofMinutes(1)).replace(LOST);
        assertEquals(List.of(MemberStep.ADMIT), cluster.steps);
    }
}
