/**
 * Zab after the election: a new leader brings its followers up to date, then broadcasts transactions to them. Read
 * {@link dev.quorate.zab.broadcast.Zab} beside {@code specs/zab/Zab.tla}; both have the same actions in the same order.
 */
package dev.quorate.zab.broadcast;
