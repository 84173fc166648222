package dev.quorate.conformance.judge.adapter;

/** A change of a node's disk. Each protocol has its own records, such as those in {@link RaftFacts}. */
public interface Write {}
