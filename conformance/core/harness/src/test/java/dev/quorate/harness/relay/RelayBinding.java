package dev.quorate.harness.relay;

import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ChannelRules;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.relay.Relay.Fault;
import java.util.Optional;
import java.util.Set;

/** {@link Relay} and {@code Relay.tla}. Each fault has a spec of its own name, because TLC's process gets only that. */
public sealed class RelayBinding extends Binding<Node, Event, Message> {
    private final Fault fault;

    /** Creates the binding of the correct code. */
    public RelayBinding() {
        this("relay", Fault.NONE);
    }

    private RelayBinding(String spec, Fault fault) {
        super(spec, Node.class, Event.class, Message.class, constants -> new Relay(fault));
        this.fault = fault;
    }

    /** The binding of the code with this bug. */
    public static final class WrongOrder extends RelayBinding {
        public WrongOrder() {
            super("relay-wrong-order", Fault.WRONG_ORDER);
        }
    }

    /** The binding of the code with this bug. */
    public static final class ForgetsOne extends RelayBinding {
        public ForgetsOne() {
            super("relay-forgets-one", Fault.FORGETS_ONE);
        }
    }

    /** The binding of the code with this bug. */
    public static final class NoHangUp extends RelayBinding {
        public NoHangUp() {
            super("relay-no-hang-up", Fault.NO_HANG_UP);
        }
    }

    @Override
    public Optional<ChannelRules<Node, Message>> connections() {
        Set<String> restarts = fault == Fault.NO_HANG_UP ? Set.of() : Set.of("Restart");
        return Optional.of(new ChannelRules<>(Message.Hello.class, Message.Welcome.class, restarts, Optional.empty()));
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        return simulated(() -> new RelayTiming(constants.nodes()))
                .counting(
                        "numbers received",
                        (before, event, after) ->
                                event instanceof Event.Receive e && e.message() instanceof Message.Count);
    }
}
