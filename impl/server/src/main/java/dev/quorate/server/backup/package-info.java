/**
 * Gets a state out of a backup or out of the data folder of a stopped server, and into the data folders of a new cluster.
 * Nothing here needs a running server. {@link dev.quorate.server.service.Backup} describes the format of a backup.
 */
@NullMarked
package dev.quorate.server.backup;

import org.jspecify.annotations.NullMarked;
