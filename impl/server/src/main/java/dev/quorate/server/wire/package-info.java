/**
 * Writes numbers, texts and collections as bytes, and reads them again. The disk records and the network messages of
 * all protocols use this format. Start with {@link dev.quorate.server.wire.Encoder}.
 */
@NullMarked
package dev.quorate.server.wire;

import org.jspecify.annotations.NullMarked;
