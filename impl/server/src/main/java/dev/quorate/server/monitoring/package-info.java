/** A server's metrics, and the pages that show its cluster. */
@NullMarked
package dev.quorate.server.monitoring;

import org.jspecify.annotations.NullMarked;
