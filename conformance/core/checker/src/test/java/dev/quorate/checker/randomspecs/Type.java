package dev.quorate.checker.randomspecs;

/** The types of random expressions. Nearly all have only a few values, so that state graphs stay small. */
enum Type {
    /** 0, 1 or 2. */
    INT("count", "0"),
    BOOL("flag", "FALSE"),
    /** One of four strings. */
    PHASE("phase", "\"idle\""),
    /** An element of {@code Node}, or {@code Nil}. */
    OWNER("owner", "Nil"),
    RECORD("account", "[a |-> 0, b |-> 0]"),
    /** A function from nodes to numbers. */
    FUNCTION("term", "[n \\in Node |-> 0]"),
    /** A function from nodes to strings. */
    PHASES("pc", "[n \\in Node |-> \"idle\"]"),
    /** A function from nodes to records. */
    NODES("nodes", "[n \\in Node |-> [a |-> 0, b |-> 0]]"),
    /** A set of numbers. */
    SET("jobs", "{}"),
    /** A set of nodes. */
    VOTES("votes", "{}"),
    /** A set of messages. */
    NETWORK("network", "{}"),
    /** A sequence of at most two numbers. */
    SEQUENCE("log", "<<>>"),
    /** A bag of numbers: a function whose domain changes. */
    BAG("bag", "<<>>"),
    /** A value that changes its shape, which the engine does not expect. TLC cannot compare some of them. */
    SHAPELESS("thing", null),
    /** A function whose domain changes. See {@link Maps}. */
    MAP("map", "<<>>"),
    /** A function with twelve arguments. Only a few of its results change. */
    ROW("row", "[m \\in 1..12 |-> 0]"),
    /** A sequence for each pair of nodes, or only for some. */
    CHANNELS("chan", "[n \\in Node |-> [m \\in Node |-> <<>>]]"),
    /** A record that is also used as a function, and may gain a field. */
    RECORDER("recorder", "[a |-> 0, b |-> 0]"),
    /** A number below 300. */
    TICKET("ticket", "0"),
    /** An element of {@code Node}. Only bound names have this type, and the next ones. */
    NODE(null, null),
    MESSAGE(null, null),
    /** A key of a map. */
    KEY(null, null);

    /** What a variable of this type is called. */
    final String name;

    /** The simplest value. */
    final String zero;

    Type(String name, String zero) {
        this.name = name;
        this.zero = zero;
    }
}
