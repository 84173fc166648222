/**
 * Zab as its paper tells it, and nothing more: start here. Read {@link dev.quorate.zab.paper.ZabPaper} beside
 * {@code specs/zab/ZabPaper.tla}; both have the same actions in the same order. {@link dev.quorate.zab.broadcast} is
 * the version for production.
 */
package dev.quorate.zab.paper;
