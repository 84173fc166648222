package dev.quorate.suite.paxos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.check.ProtocolModel;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.paxos.basic.BasicPaxos;
import dev.quorate.paxos.basic.Event;
import dev.quorate.paxos.basic.Message;
import dev.quorate.paxos.basic.Node;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class OwnBindingTest {
    @Test
    void oneLineBindsAProtocolToItsSpec() {
        ConformanceReport report = ProtocolModel.of(Path.of("../../../specs/paxos/models/basic-paxos-one-proposer.cfg"))
                .isFollowedBy(Binding.of(
                        "any name",
                        Node.class,
                        Event.class,
                        Message.class,
                        constants -> new BasicPaxos(
                                constants.role("ProposerSet"),
                                constants.role("Acceptor"),
                                constants.role("Learners"))));
        assertTrue(report.edges() > 1_000, report::toString);
    }
}
