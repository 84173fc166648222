/**
 * Gossip: nodes compare their copies in pairs, until all copies are equal (eventual consistency). Read
 * {@link dev.quorate.replication.gossip.Gossip} beside {@code specs/replication/Gossip.tla}.
 * {@link dev.quorate.replication.gossip.Versioning} has two ways to decide which version is newer; their spec is
 * {@code Versions.tla}.
 */
@NullMarked
package dev.quorate.replication.gossip;

import org.jspecify.annotations.NullMarked;
