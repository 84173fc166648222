package dev.quorate.spark;

import dev.quorate.checker.engine.StepEngine;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param answer empty if the model must be checked on one machine
 * @param note why it must; or else how it was searched
 */
record Searched(Optional<StepEngine.Answer> answer, String note) {}
