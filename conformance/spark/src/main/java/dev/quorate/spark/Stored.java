package dev.quorate.spark;

import java.io.Serializable;

/** A complete file, with its path in the folder of checkpoints. */
record Stored(String name, long length, long checksum) implements Serializable {}
