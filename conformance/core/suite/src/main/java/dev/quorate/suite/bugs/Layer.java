package dev.quorate.suite.bugs;

/** A kind of check that finds bugs. They are listed from the cheapest to the most expensive. */
public enum Layer {
    MODEL_CHECK("model check", "It checks the spec, which most other layers trust."),
    REPLAY("replay", "It takes seconds, and shows a bug as a short story."),
    CONFORM("conform", "It checks each step of the code in the small models."),
    WALK("walk", "It follows no script and no timers, so it also finds mistakes that the spec shares."),
    SIMULATE("simulate", "It reaches longer runs than any model."),
    VALIDATE("validate", "It also checks the logs of real servers."),
    HISTORIES("histories", "It needs no spec, so it also checks clusters of other systems."),
    JUDGE("judge", "It allows every safe design, so it also checks the code of others."),
    REPLICAS("replicas", "It checks what surrounds the protocol: disks, snapshots and timers."),
    RACES("races", "It tries orders of threads that hardly ever happen in tests.");

    private final String words;
    private final String worth;

    Layer(String words, String worth) {
        this.words = words;
        this.worth = worth;
    }

    /** Why the layer is worth its time, even if others find the same bugs. */
    public String worth() {
        return worth;
    }

    @Override
    public String toString() {
        return words;
    }
}
