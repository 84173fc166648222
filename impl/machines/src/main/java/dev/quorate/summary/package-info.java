/** The size and the digest of a state, which the state machines keep up to date with each command. */
@NullMarked
package dev.quorate.summary;

import org.jspecify.annotations.NullMarked;
