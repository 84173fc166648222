package dev.quorate.conformance.transition;

/** Compares Java code with the steps of a model: those of a protocol, or those of a state machine. */
public sealed interface CodeChecker permits StepChecker, MachineChecker {}
