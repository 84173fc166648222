/**
 * Zab as its paper tells it, and nothing more: start here. Read {@link dev.quorate.zab.paper.Zab} beside
 * {@code specs/zab/Zab.tla}; both have the same actions in the same order. {@link dev.quorate.zab.complete} is
 * the version for production.
 */
package dev.quorate.zab.paper;
