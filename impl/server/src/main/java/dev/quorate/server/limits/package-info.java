/** The limits of a server's memory. {@link dev.quorate.server.limits.Budget} has all of them. */
@NullMarked
package dev.quorate.server.limits;

import org.jspecify.annotations.NullMarked;
