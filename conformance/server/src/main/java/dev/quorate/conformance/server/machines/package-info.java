/** Binds etcd's and ZooKeeper's state machines to their specs. Start at {@code EtcdBinding}. */
package dev.quorate.conformance.server.machines;
