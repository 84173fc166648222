/**
 * Virtual time, and the timers of nodes. The simulator lets them run for random times. A {@link
 * dev.quorate.harness.time.Clock} runs them without randomness, for scenarios and for the viewer.
 */
package dev.quorate.harness.time;
