/** Bugs of the protocols, one class for each. Start at {@link dev.quorate.bugs.protocols.RaftBugs}. */
package dev.quorate.bugs.protocols;
