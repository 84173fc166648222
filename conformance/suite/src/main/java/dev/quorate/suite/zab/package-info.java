/**
 * Binds the textbook version of Zab to {@code specs/zab/Zab.tla}.
 *
 * <p>Start at {@link dev.quorate.suite.zab.ZabBinding}.
 */
package dev.quorate.suite.zab;
