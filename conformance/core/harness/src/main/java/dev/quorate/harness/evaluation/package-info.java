/**
 * Takes single steps of a compiled spec, for those who follow a log or a walk. Start at {@link
 * dev.quorate.harness.evaluation.Evaluator}.
 */
@NullMarked
package dev.quorate.harness.evaluation;

import org.jspecify.annotations.NullMarked;
