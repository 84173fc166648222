/**
 * A compiled spec outside a search: its steps with the names and arguments of their actions, and the values of its
 * formulas in given states. The toolkit and the reports ask these questions. Start at {@code SpecGraph}.
 */
@NullMarked
package dev.quorate.checker.engine;

import org.jspecify.annotations.NullMarked;
