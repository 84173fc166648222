/** What takes part in the turns of a replica: its inputs, its services, and tasks in the background. */
@NullMarked
package dev.quorate.server.turns;

import org.jspecify.annotations.NullMarked;
