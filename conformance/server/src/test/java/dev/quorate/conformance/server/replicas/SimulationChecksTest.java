package dev.quorate.conformance.server.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.conformance.server.bugs.BuggyReplicas;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Watches;
import dev.quorate.etcd.Watches.Advanced;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.suite.bugs.KnownBug;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes that do no harm to the clients' history in a calm run. The property that each one names must fail at once. */
class SimulationChecksTest {
    static Stream<KnownBug> mistakes() {
        return Stream.of(Mistakes.class.getMethods())
                .filter(method -> method.isAnnotationPresent(Bug.class))
                .map(method -> new KnownBug(
                        method.getName(),
                        method.getAnnotation(Bug.class),
                        Mistakes.class.getAnnotation(Planted.class),
                        method));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("mistakes")
    void theFirstRunFindsTheMistake(KnownBug mistake) {
        String[] found = (String[])
                mistake.call(BuggyReplicas.class, "find", mistake.about().simulate(), 1, 1);
        assertEquals(mistake.about().value(), found.length == 0 ? "no violation" : found[1]);
    }

    @Planted(
            in = RaftComplete.class,
            spec = "server",
            simulate = {})
    public static final class Mistakes {
        private Mistakes() {}

        @Bug(
                value = "WatchesCatchUp",
                in = Watches.class,
                method = "advance",
                simulate = "raft calm zookeeper=0 watchers=2")
        public static <W> Advanced<W> silentWatches(Original<Advanced<W>> advance, Watches<W> watches, State s) {
            Advanced<W> right = advance.call(s);
            return new Advanced<>(right.watches(), Map.of(), right.compacted());
        }

        @Bug(value = "ReadsAskAQuorum", method = "confirm", simulate = "raft 4 calm")
        public static Node twoOfFour(Original<Node> confirm, NodeId n, Node s) {
            Node.Leading l = s.leading();
            return l.acked().containsValue(l.round()) ? s.withLeading(l.withConfirmed(l.round())) : confirm.call(n, s);
        }

        /** After the last server has joined, reads are right. */
        @Bug(value = "ReadsAskAQuorum", method = "confirm", simulate = "raft 3 calm resize=1")
        public static Node oneOfTwo(Original<Node> confirm, NodeId n, Node s) {
            boolean isPair =
                    s.log().configurationAt(s.log().lastIndex()).voters().size() == 2;
            return isPair ? s.withLeading(s.leading().withConfirmed(s.leading().round())) : confirm.call(n, s);
        }
    }
}
