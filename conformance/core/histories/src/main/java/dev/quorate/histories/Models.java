package dev.quorate.histories;

import java.util.List;
import java.util.Optional;

/** The available object models. */
public final class Models {
    /**
     * All models. When the model is detected from a history, the first match wins, so models with fewer functions come
     * first.
     */
    public static final List<ObjectModel<?>> ALL = List.of(
            new RegisterModel(false, Datum.nil()),
            new RegisterModel(true, Datum.nil()),
            new KeyValueModel(Datum.nil()),
            new ConsensusModel());

    private Models() {}

    /** The model with this name. */
    public static Optional<ObjectModel<?>> named(String name) {
        return ALL.stream().filter(model -> model.name().equals(name)).findFirst();
    }
}
