package dev.quorate.suite.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.harness.walk.Walks;
import dev.quorate.paxos.multi.complete.Message.CommitReply;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.raft.complete.Message.TimeoutNow;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.zab.complete.Message.PingReply;
import dev.quorate.zab.complete.ZabComplete;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes whose harm takes thousands of free walks. The property that each one names must fail within a few. */
class CausesTest {
    static Stream<KnownBug> mistakes() {
        return Stream.of(OfRaft.class, OfMultiPaxos.class, OfZab.class)
                .flatMap(family -> Stream.of(family.getMethods()))
                .filter(method -> method.isAnnotationPresent(Bug.class))
                .map(KnownBug::of);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("mistakes")
    void aFreeWalkFindsTheCause(KnownBug mistake) {
        Walks walks = new Walks(mistake.binding(), 1);
        assertEquals(
                Optional.of(mistake.about().value()),
                walks.get(walks.firstViolation(100).orElseThrow()).violated());
    }

    @Planted(
            in = RaftComplete.class,
            spec = "raft-complete",
            simulate = {})
    public static final class OfRaft {
        private OfRaft() {}

        @Bug(value = "TransfersStayInTerm", method = "handleTimeoutNow")
        public static Step<?, ?> oldTransfer(Original<Step<?, ?>> handle, NodeId n, Node s, TimeoutNow m) {
            return handle.call(n, s, new TimeoutNow(m.from(), n, Math.max(m.term(), s.currentTerm())));
        }

        @Bug(value = "LeadersAreElected", method = "tally")
        public static Node committedVoters(Original<Node> tally, NodeId n, Node s) {
            boolean wins = s.log().configurationAt(s.commitIndex()).isQuorum(s.votesGranted());
            return tally.call(
                    n,
                    wins
                            ? s.withVotesGranted(
                                    s.log().configurationAt(s.log().lastIndex()).voters())
                            : s);
        }

        @Bug(value = "ReadsAskAQuorum", method = "confirm")
        public static Node oneAnswer(Original<Node> confirm, NodeId n, Node s) {
            Node.Leading l = s.leading();
            return l.acked().containsValue(l.round()) ? s.withLeading(l.withConfirmed(l.round())) : confirm.call(n, s);
        }
    }

    @Planted(
            in = MultiPaxosComplete.class,
            spec = "multi-paxos-complete",
            simulate = {})
    public static final class OfMultiPaxos {
        private OfMultiPaxos() {}

        @Bug(value = "ReadsAskAQuorum", method = "handleCommitReply")
        public static Step<?, ?> newestRound(
                Original<Step<?, ?>> handle, NodeId n, dev.quorate.paxos.multi.complete.Node s, CommitReply m) {
            return handle.call(
                    n, s, new CommitReply(m.from(), n, m.ballot(), s.reading().round()));
        }
    }

    @Planted(
            in = ZabComplete.class,
            spec = "zab-complete",
            simulate = {})
    public static final class OfZab {
        private OfZab() {}

        @Bug(value = "ReadsAskAQuorum", method = "handlePingReply")
        public static Step<?, ?> newestRound(
                Original<Step<?, ?>> handle, NodeId n, dev.quorate.zab.complete.Node s, PingReply m) {
            return handle.call(n, s, new PingReply(m.from(), n, s.round()));
        }
    }
}
