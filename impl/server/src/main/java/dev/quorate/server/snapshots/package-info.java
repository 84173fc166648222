/** The files of snapshots: their format, their copying between servers, their checks and their deletion. */
@NullMarked
package dev.quorate.server.snapshots;

import org.jspecify.annotations.NullMarked;
