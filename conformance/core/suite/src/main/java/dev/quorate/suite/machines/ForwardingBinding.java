package dev.quorate.suite.machines;

import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.forwarding.Decision;
import dev.quorate.forwarding.Event;
import dev.quorate.forwarding.Forwarding;
import dev.quorate.forwarding.Message;
import dev.quorate.forwarding.Node;
import dev.quorate.forwarding.View;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.binding.SpecValue;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Binds {@link Forwarding} to {@code MCForwarding.tla}. The log decides which events can happen at a node, and not only the
 * node's state. So the spec names each step, as for a state machine.
 */
public final class ForwardingBinding extends MachineBinding {
    /** The log commits a decision. */
    private static final String DECIDE = "Decide";

    private final Codec<Node> nodes = Codec.of(Node.class);
    private final Codec<Event> events = Codec.of(Event.class);
    private final Codec<Message> messages = Codec.of(Message.class);
    private final Codec<Decision> decisions = Codec.of(Decision.class);
    private final Codec<View> views = Codec.of(View.class);

    public ForwardingBinding() {
        super("forwarding", Forwarding.class, handled(), List.of("Init", "Commit", "Reach", "Elect", "Tick"));
    }

    private static List<String> handled() {
        return Stream.concat(
                        Arrays.stream(Event.class.getPermittedSubclasses())
                                .filter(type -> type != Event.Receive.class)
                                .map(Class::getSimpleName),
                        Stream.of(DECIDE, "Receive Forward", "Receive Question", "Receive Confirmation"))
                .sorted()
                .toList();
    }

    @Override
    public void take(Value value, Constants constants, Step step) {
        SpecValue taken = new SpecValue(value);
        if (taken.text("type").equals(DECIDE)) {
            Value view = taken.get("view").value();
            step.given(taken.only("type", "decision"), view);
            step.covers(taken.get("decision").text("type") + (taken.isTrue("valid") ? " valid" : " void"));
            Decision decision = decisions.decode(taken.get("decision").value());
            step.compare("valid", taken.isTrue("valid"), Forwarding.isValid(decision, views.decode(view)));
            return;
        }
        Value event = taken.get("event").value();
        Value before = taken.get("before").value();
        step.given(event, before);
        Set<Message> sent = taken.elements("sent").stream()
                .map(message -> messages.decode(message.value()))
                .collect(Collectors.toSet());
        sent.stream().map(message -> message.getClass().getSimpleName()).forEach(step::covers);
        var next =
                new Forwarding(constants.number("ContactTimeout", 0)).step(nodes.decode(before), events.decode(event));
        step.compare("state", nodes.decode(taken.get("after").value()), next.state());
        step.compare("messages", sent, next.messages());
    }
}
