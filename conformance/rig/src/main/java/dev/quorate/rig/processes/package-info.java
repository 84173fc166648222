/**
 * Runs clusters of real server processes under faults: it kills and suspends servers, and cuts their connections.
 * Start with {@link dev.quorate.rig.processes.Torture}. {@link dev.quorate.rig.processes.Processes} runs the servers,
 * also for tests and benchmarks.
 */
package dev.quorate.rig.processes;
