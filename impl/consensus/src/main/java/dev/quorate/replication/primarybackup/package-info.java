/**
 * Primary–backup replication: one node orders all commands, and acknowledges a command when every backup has it.
 * Acknowledged commands can be lost if a running node is mistaken for a dead one. Read
 * {@link dev.quorate.replication.primarybackup.PrimaryBackup} beside {@code specs/replication/PrimaryBackup.tla}.
 */
@NullMarked
package dev.quorate.replication.primarybackup;

import org.jspecify.annotations.NullMarked;
