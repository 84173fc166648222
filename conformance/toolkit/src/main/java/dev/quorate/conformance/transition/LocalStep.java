package dev.quorate.conformance.transition;

import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.value.Fingerprint;

/**
 * The part of a state that a step can read and change: the nodes and the network, together with their fingerprints. It
 * relies on the variable names {@code nodes}, {@code network} and {@code event}, which are the same in every spec.
 */
final class LocalStep {
    static final GraphState.Variable NODES = new GraphState.Variable("nodes");
    static final GraphState.Variable NETWORK = new GraphState.Variable("network");
    static final GraphState.Variable EVENT = new GraphState.Variable("event");

    private LocalStep() {}

    /**
     * A state with the fingerprints of its parts. The nodes are in TLC's order, which is the same for all states of a
     * run.
     */
    static final class Global {
        final GraphState state;
        final Object[] names;
        final Object[] nodes;
        final long[] nodeFingerprints;
        final NetworkFingerprints network;

        private Global(
                GraphState state,
                Object[] names,
                Object[] nodes,
                long[] nodeFingerprints,
                NetworkFingerprints network) {
            this.state = state;
            this.names = names;
            this.nodes = nodes;
            this.nodeFingerprints = nodeFingerprints;
            this.network = network;
        }

        static Global of(GraphState state) {
            Object[] names = TlcValues.keys(NODES.of(state));
            Object[] nodes = TlcValues.values(NODES.of(state));
            return new Global(
                    state,
                    names,
                    nodes,
                    fingerprints(nodes, new Object[nodes.length], new long[nodes.length]),
                    NetworkFingerprints.of(NETWORK.of(state)));
        }

        /** The successor of a state. It reuses the fingerprints of all parts that have not changed. */
        Global next(GraphState successor) {
            Object[] after = TlcValues.values(NODES.of(successor));
            return new Global(
                    successor,
                    names,
                    after,
                    fingerprints(after, nodes, nodeFingerprints),
                    network.next(NETWORK.of(successor)));
        }

        private static long[] fingerprints(Object[] nodes, Object[] oldNodes, long[] oldFingerprints) {
            long[] fingerprints = new long[nodes.length];
            for (int i = 0; i < nodes.length; i++) {
                fingerprints[i] = oldNodes[i] == nodes[i] ? oldFingerprints[i] : TlcValues.fingerprint(nodes[i]);
            }
            return fingerprints;
        }

        /** The fingerprint of an event, which may contain a message of this state. */
        long fingerprint(Object event) {
            return network.fingerprint(event);
        }

        /** The fingerprint of a message, which is probably in this state. */
        long fingerprintOfMessage(Object message) {
            return network.fingerprintOfMessage(message);
        }

        int indexOf(Object node) {
            long fingerprint = TlcValues.fingerprint(node);
            for (int i = 0; i < names.length; i++) {
                if (names[i] == node || TlcValues.fingerprint(names[i]) == fingerprint) {
                    return i;
                }
            }
            throw new IllegalArgumentException(
                    "the event happens at " + node + ", which is not in the domain of nodes");
        }
    }

    /** Identifies a local transition by the node's old state and the event, which includes the node. */
    static long key(long before, long event) {
        return Fingerprint.pair(before, event);
    }
}
