package dev.quorate.checker.tlc;

import java.nio.file.Path;

/**
 * A place in a spec. A translation of PlusCal that is not in the file has the first line of its algorithm.
 *
 * @param file relative to the current folder, if it is in there
 * @param line counted from 1
 * @param column counted from 1
 * @param text the whole line as TLC has read it, without its indentation
 */
public record SourceLine(Path file, int line, int column, String text) {
    @Override
    public String toString() {
        return file + ":" + line + ":" + column;
    }
}
