/**
 * A replicated value that is written to a majority of the nodes and read from a majority, without timestamps. A reader
 * always asks a node that has the latest write, but cannot tell which answer is the latest. Read
 * {@link dev.quorate.replication.majority.MajorityRegister} beside {@code specs/replication/MajorityRegister.tla};
 * {@link dev.quorate.replication.abd} adds the timestamps.
 */
@NullMarked
package dev.quorate.replication.majority;

import org.jspecify.annotations.NullMarked;
