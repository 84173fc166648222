/**
 * Decides whether a recorded history is linearizable, or at least sequentially consistent.
 *
 * <p>A history lists what the clients of a service asked for and what they were told, in order. This package does not
 * care who recorded it, and uses nothing else of Quorate. Start at {@link dev.quorate.histories.Checker}. The search
 * itself is in {@link dev.quorate.histories.LinearizationSearch}.
 */
package dev.quorate.histories;
