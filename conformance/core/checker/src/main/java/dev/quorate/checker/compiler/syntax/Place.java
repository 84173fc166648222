package dev.quorate.checker.compiler.syntax;

/** Where an expression begins. Lines and columns count from 1. */
public record Place(String module, int line, int column) {
    public static final Place NOWHERE = new Place("", 0, 0);

    @Override
    public String toString() {
        return module + ".tla:" + line + ":" + column;
    }
}
