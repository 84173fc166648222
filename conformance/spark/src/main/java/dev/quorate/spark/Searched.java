package dev.quorate.spark;

import dev.quorate.checker.tlc.TlcResult;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param answer empty if the model must be checked on one machine
 * @param note why it must; or else how it was searched
 */
record Searched(Optional<TlcResult> answer, String note) {}
