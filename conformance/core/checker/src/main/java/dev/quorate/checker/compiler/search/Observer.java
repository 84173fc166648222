package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.graph.SpecSteps;
import java.util.function.IntUnaryOperator;

/** Sees every step of a search, in order. The search then has one thread. */
interface Observer {
    /** The machine has a state, whose steps follow. The initial states come first. */
    void begin(long state, boolean isInitial, Machine machine);

    /** The machine has a step from that state. */
    void step(Machine machine, boolean isWithin);

    /** There are no more steps from that state. */
    void end();

    /** What it has seen. The place of a state is its number, counted from 1. */
    SpecSteps steps();

    /** Replaces the values that it keeps, for a collection of the heap. */
    void moveValues(IntUnaryOperator move);
}
