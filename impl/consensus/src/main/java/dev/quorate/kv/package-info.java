/**
 * A key-value store that is driven by a replicated log. Every replica applies the same commands in the same order, and
 * so has the same keys and values. Client sessions make sure that a request takes effect once, even if the client sends
 * it again.
 *
 * <p>Read {@link dev.quorate.kv.StateMachine} beside {@code specs/abstract/Sessions.tla}. {@link dev.quorate.kv.Entry}
 * describes the commands in the log. The store works with any protocol and depends on none.
 */
@NullMarked
package dev.quorate.kv;

import org.jspecify.annotations.NullMarked;
