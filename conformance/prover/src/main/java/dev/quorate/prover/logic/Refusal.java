package dev.quorate.prover.logic;

import dev.quorate.checker.model.BadInputException;
import java.io.Serial;

/** A formula is outside the part of TLA+ that the prover knows. */
public class Refusal extends BadInputException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final boolean hasPlace;

    /** A refusal whose place is not known yet. */
    public Refusal(String message) {
        this(message, false);
    }

    private Refusal(String message, boolean hasPlace) {
        super(message);
        this.hasPlace = hasPlace;
    }

    /** This refusal at a place, unless it has a more exact one already. */
    public Refusal at(String place) {
        return hasPlace ? this : new Refusal(place + ": " + getMessage(), true);
    }
}
