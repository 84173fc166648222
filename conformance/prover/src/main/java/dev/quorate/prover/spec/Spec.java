package dev.quorate.prover.spec;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcLoader;
import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A proof module, and a small model of it. The formulas are those of the text, and owe nothing to the model. The model
 * gives constants to TLC's evaluator. A state maps the names of variables to values.
 */
public interface Spec {
    /** The end of the name of each proof module. */
    String SUFFIX = "Proof";

    /** An ASSUME, with its text in one line. */
    record Assumption(Expr formula, String text) {}

    /** Reads a spec. It exists only as a means to reach into a copy of TLC. */
    interface Reader {
        Spec read(Model model, List<Path> library, Map<String, String> replacements);
    }

    /**
     * Does some work with the proof module that the root module of a model is, or extends.
     *
     * @param library the folders in which modules are looked up
     * @param replacements the definitions of the root module that take the place of others, by the names of these
     * @throws BadInputException if TLC rejects the model, or it has no proof module
     */
    static <T> T with(Model model, List<Path> library, Map<String, String> replacements, Function<Spec, T> work) {
        String reader = "dev.quorate.prover.isolated.TlcReader";
        TlcLoader copy = TlcLoader.borrow();
        try {
            return work.apply(((Reader) copy.create(reader)).read(model, library, replacements));
        } finally {
            copy.release();
        }
    }

    /** The name of the proof module. */
    String name();

    List<String> variables();

    List<Assumption> assumptions();

    /** The body of a definition without parameters. */
    Optional<Expr> definition(String name);

    /** Whether the ASSUMEs hold in the model. */
    boolean assumptionsHold();

    /** TLC's value of a constant or a definition of the model; empty if TLC cannot evaluate it. */
    Optional<Value> value(String name, List<Value> arguments, Map<String, Value> state);

    /** The states that Init allows in the model; empty if TLC cannot evaluate it. */
    Optional<List<Map<String, Value>>> initialStates();

    /** The states to which Next leads in the model; empty if TLC cannot evaluate it. */
    Optional<List<Map<String, Value>>> successors(Map<String, Value> state);
}
