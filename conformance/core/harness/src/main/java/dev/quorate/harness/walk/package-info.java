/**
 * Free walks: the simulator's cluster and properties, under a scheduler without timers or scripts. Any event that the spec
 * allows may come next. Start at {@link dev.quorate.harness.walk.Walks}.
 */
package dev.quorate.harness.walk;
