package dev.quorate.suite.zab;

import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.binding.SpecValue;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerMessage;
import dev.quorate.zab.zookeeper.ServerState;
import dev.quorate.zab.zookeeper.ServerTransition;
import dev.quorate.zab.zookeeper.ZooKeeper;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@link ZooKeeper} and {@code specs/zab/ZooKeeperServer.tla}. One step of the code is a turn of several steps in the
 * spec, so it is compared like that of a state machine: the last event of a turn holds all of it.
 */
public final class ZooKeeperBinding extends MachineBinding {
    private final Codec<ServerState> states = Codec.of(ServerState.class);
    private final Codec<ServerEvent> events = Codec.of(ServerEvent.class);
    private final Codec<ServerMessage> messages = Codec.of(ServerMessage.class);

    public ZooKeeperBinding() {
        super("zookeeper", ServerTransition.class, handled(), List.of("Within", "Count"));
    }

    private static List<String> handled() {
        return Stream.concat(
                        names(ServerEvent.class).filter(name -> !name.equals("ReceiveMessage")),
                        names(ServerMessage.class).map(name -> "ReceiveMessage " + name))
                .toList();
    }

    private static Stream<String> names(Class<?> sealed) {
        return Arrays.stream(sealed.getPermittedSubclasses()).map(Class::getSimpleName);
    }

    @Override
    public void take(Value value, Constants constants, Step step) {
        SpecValue turn = new SpecValue(value);
        ZooKeeper code = new ZooKeeper(
                constants.nodes("Node"),
                constants.number("MaxBatch", 0),
                constants.number("Window", 1),
                UnaryOperator.identity());
        ServerState after = states.decode(turn.get("after").value());
        if (turn.text("type").equals("Init")) {
            step.compare(
                    "state",
                    after,
                    code.initial(Codec.of(NodeId.class).decode(turn.get("node").value())));
            return;
        }
        Value event = turn.get("event").value();
        step.given(event, turn.get("before").value());
        var does = code.step(states.decode(turn.get("before").value()), events.decode(event));
        step.compare("state", after, does.state());
        step.compare(
                "sent",
                turn.elements("sent").stream()
                        .map(message -> messages.decode(message.value()))
                        .collect(Collectors.toSet()),
                does.messages());
    }
}
