package dev.quorate.judge.adapter;

/** A change of a node's disk. The records are in {@link RaftFacts}. */
public interface Write {}
