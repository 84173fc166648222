package dev.quorate.core;

import java.util.Set;

/**
 * A step of a protocol that has its own spec. One event at a server may cause several: at a ZooKeeper server, for
 * example, a step of the leader election followed by one of Zab.
 *
 * @param spec the name of the spec, such as {@code fast-leader-election}
 * @param event one of that protocol's events
 * @param after the node's state in that protocol after the step
 * @param sent the messages that the step sent; some may be lost at once
 */
public record ProtocolStep(String spec, Object event, Object after, Set<?> sent) {}
