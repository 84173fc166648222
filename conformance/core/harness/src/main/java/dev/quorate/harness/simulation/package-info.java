/**
 * Simulates a cluster of any protocol in one thread, with virtual time, faults and clients.
 *
 * <p>Everything follows from one seed, so every run can be repeated. Start at {@link
 * dev.quorate.harness.simulation.Simulator}.
 *
 * <p>If nodes are connected by FIFO channels, no single message is lost or duplicated. Instead, whole connections break:
 * at random moments, when the network is partitioned, and when a node crashes.
 */
package dev.quorate.harness.simulation;
