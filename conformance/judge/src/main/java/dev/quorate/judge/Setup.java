package dev.quorate.judge;

/**
 * How a run begins.
 *
 * @param nodes the number of nodes
 * @param voters how many of them vote at first; the others may be added
 * @param seed decides the random numbers of the nodes
 */
record Setup(int nodes, int voters, long seed) {}
