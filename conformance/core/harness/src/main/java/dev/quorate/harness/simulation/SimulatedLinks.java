package dev.quorate.harness.simulation;

import static dev.quorate.harness.simulation.Profile.Setting.DELAY;
import static dev.quorate.harness.simulation.Profile.Setting.LOSS;
import static dev.quorate.harness.simulation.Profile.Setting.ONE_WAY;
import static dev.quorate.harness.simulation.Profile.Setting.PARTIAL;
import static dev.quorate.harness.simulation.Profile.Setting.STRAGGLERS;

import dev.quorate.harness.binding.NetworkEffect;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The simulated network: how long messages take, and which nodes cannot reach each other. Nodes are identified by their
 * index.
 */
abstract sealed class SimulatedLinks<M> permits DatagramTransport, FifoTransport {
    private static final int SLOWNESS = 10;
    private static final int STRAGGLING = 20;

    final Environment environment;
    final SplittableRandom random;
    private final boolean[] slow;

    /** {@code cut[from][to]}: whether messages in this direction are lost. */
    private final boolean[][] cut;

    /** Receives messages that arrive. */
    interface Delivery<M> {
        void arrives(int node, M message);
    }

    SimulatedLinks(boolean[] slow, Environment environment, SplittableRandom random) {
        this.environment = environment;
        this.random = random;
        this.slow = slow;
        cut = new boolean[slow.length][slow.length];
    }

    /**
     * Called when a node takes a step. The step's received message has already arrived. Its sent messages arrive later,
     * if at all.
     */
    abstract void step(NetworkEffect<Integer, M> traffic, Delivery<M> delivery);

    /** Whether data outside of the protocol can pass between two nodes now. */
    abstract boolean connects(int from, int to);

    /** Called when a node stops. Its peers notice as little as the network allows. */
    abstract void stop(int node);

    /** The delay of a message to a node, in microseconds. */
    final long delay(int to) {
        double mean = environment.profile().micros(DELAY) * (slow[to] ? SLOWNESS : 1);
        double stretch = chance(STRAGGLERS) ? 1 + random.nextDouble() * STRAGGLING : 1;
        return Math.max(1, Math.round(mean * stretch * (0.5 + random.nextDouble())));
    }

    final boolean isLost() {
        return chance(LOSS);
    }

    final boolean isCut(int from, int to) {
        return cut[from][to];
    }

    final boolean chance(Profile.Setting setting) {
        return environment.profile().get(setting) > 0 && environment.chance(setting, random);
    }

    /**
     * Partitions the network: separates two nodes, or one group of nodes from the others, in one or both directions.
     */
    final void part() {
        heal();
        int nodes = cut.length;
        if (nodes < 2) {
            return;
        }
        boolean oneWay = chance(ONE_WAY);
        if (chance(PARTIAL)) {
            int one = random.nextInt(nodes);
            int other = (one + 1 + random.nextInt(nodes - 1)) % nodes;
            cut(one, other, oneWay);
            environment.statistics.count("partial partitions");
        } else {
            int side = 1 + random.nextInt((1 << nodes) - 2);
            for (int one = 0; one < nodes; one++) {
                for (int other = 0; other < nodes; other++) {
                    if ((side >> one & 1) == 1 && (side >> other & 1) == 0) {
                        cut(one, other, oneWay);
                    }
                }
            }
            environment.statistics.count(oneWay ? "one-way partitions" : "symmetric partitions");
        }
    }

    /** Cuts the link between two nodes, in one or both directions. */
    void cut(int one, int other, boolean oneWay) {
        cut[one][other] = true;
        cut[other][one] |= !oneWay;
    }

    final void heal() {
        for (boolean[] row : cut) {
            Arrays.fill(row, false);
        }
    }
}
