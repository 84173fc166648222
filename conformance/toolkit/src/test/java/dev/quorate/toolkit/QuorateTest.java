package dev.quorate.toolkit;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.check.ProtocolModel;
import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.bugs.KnownBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class QuorateTest {
    @Tag("long")
    @Test
    void aModelTellsAProtocolFromItsBuggyCopy() {
        ProtocolModel model = Quorate.model("../../specs/paxos/models/basic-paxos-one-acceptor.cfg");
        model.isFollowedBy(Binding.of("basic-paxos").orElseThrow());
        KnownBug bug = BugCatalog.all().stream()
                .filter(each -> each.name().equals("basic-paxos/forgotten-promise"))
                .findFirst()
                .orElseThrow();
        Binding<?, ?, ?> buggy = bug.binding();
        assertThrows(AssertionError.class, () -> model.isFollowedBy(buggy));
    }
}
