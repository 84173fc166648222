/** Binds both versions of Zab, and its election, to their specs. Start at {@link dev.quorate.suite.zab.ZabBinding}. */
package dev.quorate.suite.zab;
