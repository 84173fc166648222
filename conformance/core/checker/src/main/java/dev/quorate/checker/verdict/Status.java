package dev.quorate.checker.verdict;

/** How a check ended, with the exit status of the command. Ordered from best to worst. */
public enum Status {
    /** Everything is as expected. */
    OK(0),
    /** Something was asked for and not checked, for example because time ran out. This never counts as passed. */
    UNDECIDED(3),
    /** The engine has found something else than TLC. This is a bug in Quorate, so there is no verdict. */
    ENGINE_ERROR(3),
    /** A check failed. */
    FAILED(1),
    /** The input is invalid. */
    BAD_INPUT(2);

    private final int exitStatus;

    Status(int exitStatus) {
        this.exitStatus = exitStatus;
    }

    /** The word that commands print. Only bad news is in capitals. */
    public String word() {
        return this == OK ? "ok" : name().replace('_', ' ');
    }

    /** The exit status for this result. */
    public int exitStatus() {
        return exitStatus;
    }

    /** The worse of two results. */
    public Status and(Status other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
