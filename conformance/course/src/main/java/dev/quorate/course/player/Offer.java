package dev.quorate.course.player;

import dev.quorate.harness.binding.Choice;
import java.util.List;
import java.util.Optional;

/**
 * A move that a reader can make next.
 *
 * @param line its name, which is a line of a scenario wherever scenarios have this move: {@code crash n1}
 * @param message the message that it is about
 * @param choices its steps, in order
 */
public record Offer<E, M>(String line, Optional<M> message, List<Choice<E, M>> choices) {}
