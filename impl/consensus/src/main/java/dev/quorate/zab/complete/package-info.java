/**
 * Zab after the election: a new leader brings its followers up to date, then broadcasts transactions to them. Read
 * {@link dev.quorate.zab.complete.ZabComplete} beside {@code specs/zab/ZabComplete.tla}; both have the same actions in the same order.
 */
@NullMarked
package dev.quorate.zab.complete;

import org.jspecify.annotations.NullMarked;
