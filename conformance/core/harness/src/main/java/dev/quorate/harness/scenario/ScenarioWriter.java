package dev.quorate.harness.scenario;

import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Network;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the steps of a cluster as a scenario. */
public final class ScenarioWriter<S, E, M> {
    private final Binding<S, E, M> binding;
    private final List<String> lines = new ArrayList<>();

    /** Messages that the network has copied. A scenario copies a message only when it arrives. */
    private final List<AddressedMessage<NodeId, M>> copies = new ArrayList<>();

    /** Begins a scenario. The constants must include {@code Node}. */
    public ScenarioWriter(Binding<S, E, M> binding, Map<String, Value> constants, String title) {
        this.binding = binding;
        lines.add("# " + title);
        lines.add("protocol " + binding.spec());
        lines.add("nodes " + words(new Constants(constants).nodes()));
        new TreeMap<>(constants).forEach((name, value) -> {
            if (!name.equals("Node")) {
                lines.add(ScenarioConstants.line(name, value));
            }
        });
        lines.add("");
    }

    /**
     * Adds an event at a node, a lost or copied message, or a broken connection.
     *
     * @param letters the messages that are on their way before it
     */
    public void add(Choice<E, M> choice, List<AddressedMessage<NodeId, M>> letters) {
        if (choice instanceof Choice.Duplicate<E, M> duplicate) {
            copies.add(duplicate.letter());
        } else if (choice instanceof Choice.Drop<E, M> drop) {
            if (!copies.remove(drop.letter())) {
                lines.add("drop " + describe(drop.letter(), letters));
            }
        } else if (choice instanceof Choice.InNetwork<E, M> fault
                && fault.incident() instanceof Network.Break<NodeId, M> broken) {
            lines.addAll(List.of("cut " + broken.one() + " " + broken.other(), "heal"));
        } else if (!(choice instanceof Choice.AtNode<E, M> step)) {
            throw new IllegalArgumentException("cannot write " + choice);
        } else if (step.message().isPresent()) {
            M message = step.message().get();
            AddressedMessage<NodeId, M> letter = new AddressedMessage<>(binding.from(message), step.node(), message);
            lines.add((copies.remove(letter) ? "duplicate " : "deliver ") + describe(letter, letters));
        } else {
            E event = step.event();
            String name = binding.isRequest(event)
                    ? "propose"
                    : Names.written(event.getClass().getSimpleName());
            lines.add(name + " " + words(Binding.arguments(event)));
        }
    }

    /** Names only those fields of a message that tell it from the others. */
    private String describe(AddressedMessage<NodeId, M> letter, List<AddressedMessage<NodeId, M>> letters) {
        Class<?> type = letter.message().getClass();
        StringBuilder text = new StringBuilder(Transcript.brief(letter));
        List<List<Notation.Field>> alike = letters.stream()
                .filter(other -> other.channel().equals(letter.channel()) && type.isInstance(other.message()))
                .map(other -> Notation.fields(other.message()))
                .collect(Collectors.toCollection(ArrayList::new));
        for (Notation.Field field : Notation.fields(letter.message())) {
            if (alike.removeIf(other -> !other.contains(field))) {
                text.append(' ').append(field);
            }
        }
        return (alike.size() - Collections.frequency(copies, letter) > 1 ? ScenarioPlayer.ONE + " " : "") + text;
    }

    private static String words(List<?> values) {
        return values.stream().map(Notation::text).collect(Collectors.joining(" "));
    }

    /** The scenario so far. */
    public String text() {
        return String.join("\n", lines) + "\n";
    }
}
