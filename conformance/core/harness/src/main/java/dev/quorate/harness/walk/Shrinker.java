package dev.quorate.harness.walk;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.harness.search.DeltaDebugging;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Shortens a walk that violates a property. Without an earlier election or entry, the later messages have other terms
 * and indexes. So a step that is no longer possible gives way to a similar one that is.
 */
final class Shrinker {
    /** Limits the work by steps, and not by time, so that the result is the same on every machine. */
    private static final long MOST_STEPS = 3_000_000;

    private Shrinker() {}

    static <S, E, M> Walk<S, E, M> shrink(Walk<S, E, M> failed) {
        long[] steps = {0};
        return DeltaDebugging.shrink(
                failed,
                Walk::choices,
                fewer -> {
                    steps[0] += fewer.size();
                    return Optional.of(replay(failed, fewer))
                            .filter(walk -> walk.violated().equals(failed.violated()));
                },
                () -> steps[0] > MOST_STEPS);
    }

    private static <S, E, M> Walk<S, E, M> replay(Walk<S, E, M> failed, List<Choice<E, M>> choices) {
        Walk<S, E, M> walk = new Walk<>(failed.binding(), failed.constants());
        WalkRules<S, E, M> rules = Walk.rules(failed.binding());
        for (int i = 0; i < choices.size() && walk.violated().isEmpty(); i++) {
            similar(choices.get(i), walk, rules).ifPresent(walk::take);
        }
        return walk;
    }

    private static <S, E, M> Optional<Choice<E, M>> similar(
            Choice<E, M> choice, Walk<S, E, M> walk, WalkRules<S, E, M> rules) {
        if (choice instanceof Choice.Drop<E, M> drop) {
            return similar(drop.letter(), walk).map(Choice.Drop::new);
        } else if (choice instanceof Choice.Duplicate<E, M> duplicate) {
            return similar(duplicate.letter(), walk).map(Choice.Duplicate::new);
        } else if (choice instanceof Choice.InNetwork<E, M> fault) {
            return Optional.of(choice)
                    .filter(any ->
                            walk.cluster().transit().network().incidents().contains(fault.incident()));
        }
        AtNode<E, M> step = (AtNode<E, M>) choice;
        if (step.message().isPresent()) {
            M message = step.message().get();
            return similar(new AddressedMessage<>(walk.binding().from(message), step.node(), message), walk)
                    .map(letter -> walk.cluster().arrival(letter.to(), letter.message()));
        } else if (walk.binding().isRequest(step.event())) {
            return Optional.of(choice);
        }
        // Only the rules know the guards that look beyond the node.
        List<E> allowed = rules.actions().stream()
                .flatMap(action -> action.events().at(step.node(), walk.cluster()).stream())
                .toList();
        return closest(
                        step.event(),
                        allowed,
                        event -> event.getClass() == step.event().getClass()
                                && names(event).equals(names(step.event())))
                .map(event -> new AtNode<>(step.node(), event));
    }

    private static <M> Optional<AddressedMessage<NodeId, M>> similar(
            AddressedMessage<NodeId, M> wanted, Walk<?, ?, M> walk) {
        return closest(
                wanted,
                walk.arriving(),
                letter -> letter.channel().equals(wanted.channel())
                        && letter.message().getClass() == wanted.message().getClass());
    }

    /** The arguments of an event that are not numbers. */
    private static List<Object> names(Object event) {
        return Binding.arguments(event).stream()
                .filter(each -> !(each instanceof Number))
                .toList();
    }

    private static <T> Optional<T> closest(T wanted, List<T> possible, Predicate<T> isSimilar) {
        return possible.contains(wanted)
                ? Optional.of(wanted)
                : possible.stream().filter(isSimilar).reduce((older, newer) -> newer);
    }
}
