/**
 * Connects a Java protocol to its TLA+ spec.
 *
 * <p>Start at {@link dev.quorate.harness.binding.Binding}, which names the Java types. A {@link
 * dev.quorate.harness.binding.Simulation} adds what the simulator needs: timers, clients and properties. A {@link
 * dev.quorate.harness.binding.Cluster} takes the steps, for the simulator, for scenarios and for the viewer.
 *
 * <p>The network between the nodes is one of two kinds:
 *
 * <ul>
 *   <li>a set of messages, which may be lost, duplicated and reordered ({@link
 *       dev.quorate.harness.binding.UnorderedNetwork});
 *   <li>FIFO channels, one in each direction between two nodes ({@link dev.quorate.harness.binding.FifoNetwork}).
 * </ul>
 *
 * <p>With FIFO channels, a step of node {@code n} does the following, in this order:
 *
 * <ol>
 *   <li>It takes the received message from the head of its channel.
 *   <li>If the node hangs up, all channels from it and to it are closed.
 *   <li>It sends its messages one by one, in the order in which the code names them. A message that opens a connection
 *       becomes the only one on its channel, and closes the channel in the other direction. The reply that opens the
 *       other direction becomes the only message there; if the connection is gone, the reply is lost. Any other message
 *       is appended to its channel, or lost if the channel is closed.
 * </ol>
 *
 * <p>These rules are written once, for anything that can stand for nodes and messages. Replays, schedules and the
 * simulator all use them.
 */
package dev.quorate.harness.binding;
