package dev.quorate.etcd;

import org.pcollections.PSortedSet;

/**
 * A lease. Its keys are deleted when it ends.
 *
 * @param ttl its time to live in seconds
 * @param stamp distinguishes it from earlier leases with the same id
 * @param keys the keys that are attached to it
 */
public record Lease(long ttl, long stamp, PSortedSet<String> keys) {}
