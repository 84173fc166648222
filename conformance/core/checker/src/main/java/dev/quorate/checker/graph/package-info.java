/** The local steps of a state graph, and paths to them. Start at {@code SpecSteps}. */
package dev.quorate.checker.graph;
