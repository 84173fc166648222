/**
 * Stores a replica's state on disk, as a write-ahead log with checkpoints. Start with
 * {@link dev.quorate.server.storage.Storage}. This package handles bytes and knows no protocol. It reaches the file system
 * only through {@link dev.quorate.server.storage.Disk}, so that tests can inject faults.
 *
 * <p>A data folder holds these files:
 *
 * <pre>
 *   lock                             held while a server uses the folder
 *   identity                         the cluster, node and protocol that the data belongs to
 *   members                          who belongs to the cluster; absent until this server has joined it
 *   checkpoint-0000000000000031416   fewer records that lead to the same state as the first 31,416
 *   log-0000000000000031417          the records from number 31,417 on
 *   snapshots                        the states that the records refer to; see {@code dev.quorate.server.replica}
 * </pre>
 *
 * The log continues in further files, each named after its first record. A file whose name ends in {@code .tmp} is not
 * complete yet. {@code FileHeader} and {@code RecordHeader} describe the formats. {@code Recovery} says which damage is
 * repaired at start, and which is refused.
 *
 * <p>A node that has lost its data has forgotten its votes and its log, and the other nodes still rely on them. So each
 * folder has a random identity, by which the others recognize it.
 */
@NullMarked
package dev.quorate.server.storage;

import org.jspecify.annotations.NullMarked;
