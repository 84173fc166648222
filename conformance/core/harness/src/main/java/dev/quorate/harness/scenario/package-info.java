/**
 * Scenarios: text files in which a person says what happens in a cluster, step by step. They work for every {@link
 * dev.quorate.harness.binding.Binding}, because the names of events, messages and fields come from its types.
 *
 * <p>Start at {@link dev.quorate.harness.scenario.ScenarioFile}. The format is described in {@code
 * docs/scenarios.md}.
 */
package dev.quorate.harness.scenario;
