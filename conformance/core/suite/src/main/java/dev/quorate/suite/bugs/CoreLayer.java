package dev.quorate.suite.bugs;

/** The layers that the core runs, from the cheapest to the most expensive. */
public enum CoreLayer implements Layer {
    MODEL_CHECK("model check", "It checks the spec, which most other layers trust."),
    REPLAY("replay", "It takes seconds, and shows a bug as a short story."),
    CONFORM("conform", "It checks each step of the code in the small and modest models."),
    WALK("walk", "It follows no script and no timers, so it also finds mistakes that the spec shares."),
    SIMULATE("simulate", "It reaches longer runs than any model."),
    VALIDATE("validate", "It also checks the logs of real servers."),
    HISTORIES("histories", "It needs no spec, so it also checks clusters of other systems.");

    private final String words;
    private final String worth;

    CoreLayer(String words, String worth) {
        this.words = words;
        this.worth = worth;
    }

    @Override
    public String worth() {
        return worth;
    }

    @Override
    public String toString() {
        return words;
    }
}
