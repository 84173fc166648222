package dev.quorate.suite.replication;

import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.replication.majority.Event;
import dev.quorate.replication.majority.Heard;
import dev.quorate.replication.majority.MajorityRegister;
import dev.quorate.replication.majority.Message;
import dev.quorate.replication.majority.Node;
import dev.quorate.replication.majority.Phase;
import dev.quorate.suite.RetryTiming;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** {@link MajorityRegister} and {@code specs/replication/MajorityRegister.tla}. */
public final class MajorityRegisterBinding extends Binding<Node, Event, Message> {
    private static final Set<Phase> IDLE = Set.of(Phase.IDLE, Phase.DONE);

    public MajorityRegisterBinding() {
        super(
                "majority-register",
                Node.class,
                Event.class,
                Message.class,
                constants -> new MajorityRegister(constants.nodes("Node")));
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        return simulated(() -> new RetryTiming<>(Node::phase, IDLE, Event.Retry::new))
                .serving(new ClientService.Register<>(Event.ClientRead::new, MajorityRegisterBinding::answer, false))
                .ghost(MajorityRegisterGhost.INITIAL, (ghost, node, before, event, after) -> ghost.after(node, after))
                .invariant(
                        "SettledAtQuorum",
                        m -> !m.ghost().settled().known()
                                || m.isAtMajority(s ->
                                        s.value().equals(m.ghost().settled().value()))
                                || hasTwoWriters(m))
                .invariant(
                        "HearsSettled",
                        m -> !m.ghost().isSure(m.node())
                                || m.after().phase() != Phase.DONE
                                || m.after().heard().stream()
                                        .anyMatch(heard -> heard.value()
                                                .equals(m.ghost().settled().value()))
                                || hasTwoWriters(m))
                .counting(
                        "operations lost",
                        (before, event, after) -> event instanceof Event.Restart && !IDLE.contains(before.phase()))
                .counting(
                        "writes",
                        (before, event, after) ->
                                ends(before, after) && after.request().isPresent())
                .counting(
                        "reads that hear one value",
                        (before, event, after) -> ends(before, after)
                                && after.heard().stream()
                                                .map(Heard::value)
                                                .distinct()
                                                .count()
                                        == 1)
                .counting("reads that guess", (before, event, after) -> ends(before, after));
    }

    private static boolean ends(Node before, Node after) {
        return before.phase() != Phase.DONE && after.phase() == Phase.DONE;
    }

    private static Optional<ClientService.Answer> answer(Node before, Event event, Node after) {
        return ends(before, after)
                ? Optional.of(new ClientService.Answer(
                        after.request().isPresent() ? after.request() : Heard.guess(after.heard())))
                : Optional.empty();
    }

    /** Whether more than one node writes. Then there are no guarantees. */
    private static boolean hasTwoWriters(ClusterStep<Node, Event, ?> m) {
        return IntStream.range(0, m.nodes().size())
                        .filter(i -> m.nodes().get(i).request().isPresent()
                                || m.nodes().stream()
                                        .anyMatch(s -> s.taken().get(m.names().get(i)) > 0))
                        .count()
                > 1;
    }
}
