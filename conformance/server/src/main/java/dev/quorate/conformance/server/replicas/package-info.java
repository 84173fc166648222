/**
 * Simulates clusters of whole servers, in one thread and in virtual time.
 *
 * <p>Each server has a simulated disk, and a simulated network connects them. Both fail at random. A simulation depends
 * only on its seed, so every failure can be repeated. Start with {@link
 * dev.quorate.conformance.server.replicas.ClusterSimulation}.
 */
package dev.quorate.conformance.server.replicas;
