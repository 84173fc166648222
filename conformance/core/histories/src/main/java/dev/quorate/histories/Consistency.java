package dev.quorate.histories;

/** The consistency model that a history is checked against. */
public enum Consistency {
    /** Each operation takes effect at one moment between its call and its return. */
    LINEARIZABLE("linearizable"),
    /** Operations take effect in the order of the versions in their responses; see {@link Sequential}. */
    SEQUENTIAL("sequentially consistent");

    private final String adjective;

    Consistency(String adjective) {
        this.adjective = adjective;
    }

    /** The adjective for a history that passes the check. */
    public String adjective() {
        return adjective;
    }
}
