/** Binds the state machines to their specs. Start at {@link dev.quorate.suite.machines.SessionsBinding}. */
package dev.quorate.suite.machines;
