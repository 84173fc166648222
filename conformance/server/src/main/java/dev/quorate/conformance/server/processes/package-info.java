/**
 * Runs clusters of real server processes under faults: it kills and suspends servers, and cuts their connections.
 * Start with {@link dev.quorate.conformance.server.processes.Torture}. {@link dev.quorate.conformance.server.processes.Processes} runs the servers,
 * also for tests and benchmarks.
 */
package dev.quorate.conformance.server.processes;
