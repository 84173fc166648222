/**
 * Fast Leader Election: how ZooKeeper's servers elect the leader that Zab then uses. Read
 * {@link dev.quorate.zab.election.FastLeaderElection} beside {@code specs/zab/FastLeaderElection.tla}; both have the
 * same actions in the same order.
 */
@NullMarked
package dev.quorate.zab.election;

import org.jspecify.annotations.NullMarked;
