/**
 * The Paxos family of consensus protocols. Basic Paxos ({@link dev.quorate.paxos.basic}) chooses one value; start
 * there. Multi-Paxos ({@link dev.quorate.paxos.multi.complete}) replicates a log. Fast Paxos ({@link dev.quorate.paxos.fast})
 * chooses one value with fewer message delays.
 *
 * <p>This package holds what they share: ballot numbers, votes, and the learner.
 */
@NullMarked
package dev.quorate.paxos;

import org.jspecify.annotations.NullMarked;
