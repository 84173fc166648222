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
 * A module, and a small model of it. The formulas are those of the text, and owe nothing to the model. The model
 * gives constants to TLC's evaluator. A state maps the names of variables to values.
 */
public interface Spec {
    /** The end of the name of each proof module. */
    String SUFFIX = "Proof";

    /** An ASSUME, with its text in one line. */
    record Assumption(Expr formula, String text) {}

    /**
     * The proof module on which a layer builds, as its instance {@code Base} shows it.
     *
     * @param constants what takes the place of its constants
     */
    record Base(String module, List<Expr> constants, List<Expr> assumptions) {}

    /** Reads a spec. It exists only as a means to reach into a copy of TLC. */
    interface Reader {
        Spec read(Model model, List<Path> library, Map<String, String> replacements);

        Spec readPlain(Model model, List<Path> library);
    }

    /**
     * Does some work with the proof module that the root module of a model is, or extends.
     *
     * @param library the folders in which modules are looked up
     * @param replacements the definitions of the root module that take the place of others, by the names of these
     * @throws BadInputException if TLC rejects the model, or it has no proof module
     */
    static <T> T with(Model model, List<Path> library, Map<String, String> replacements, Function<Spec, T> work) {
        return with(reader -> reader.read(model, library, replacements), work);
    }

    /** Does some work with the root module of a model. It may use all names as it likes. */
    static <T> T withPlain(Model model, List<Path> library, Function<Spec, T> work) {
        return with(reader -> reader.readPlain(model, library), work);
    }

    private static <T> T with(Function<Reader, Spec> read, Function<Spec, T> work) {
        String reader = "dev.quorate.prover.isolated.TlcReader";
        TlcLoader copy = TlcLoader.borrow();
        try {
            return work.apply(read.apply((Reader) copy.create(reader)));
        } catch (StackOverflowError e) {
            throw new BadInputException(
                    "a formula is nested too deeply, or a replacement uses the definition that it replaces");
        } finally {
            copy.release();
        }
    }

    /** The name of the module. */
    String name();

    List<String> variables();

    List<Assumption> assumptions();

    /** The same with the model's values and operators in the place of the constants, but without its {@link #overrides}. */
    List<Assumption> assumptionsInModel();

    /** The body of a definition without parameters. */
    Optional<Expr> definition(String name);

    Optional<Base> base();

    /** The replacements that are part of the formulas: those that were asked for, and the model's for a definition with variables. */
    Map<String, String> replacements();

    /** The model's other changes to definitions, such as {@code Ballot <- Few}. Only TLC's evaluator sees them. */
    List<String> overrides();

    /** Whether TLC finds an ASSUME or AXIOM to be false in the model. */
    boolean breaksAssumption();

    /**
     * Whether a definition allows a step; empty if TLC cannot evaluate it. Of a temporal formula, only the conjuncts about the
     * first state count if {@code before} is empty, and else only those of the form {@code [][A]_v}.
     */
    Optional<Boolean> allows(String name, Map<String, Value> before, Map<String, Value> after);

    /** TLC's value of a constant or a definition of the model; empty if TLC cannot evaluate it. */
    Optional<Value> value(String name, List<Value> arguments, Map<String, Value> state);

    /** The states that Init allows in the model; empty if TLC cannot evaluate it. */
    Optional<List<Map<String, Value>>> initialStates();

    /** The states to which Next leads in the model; empty if TLC cannot evaluate it. */
    Optional<List<Map<String, Value>>> successors(Map<String, Value> state);
}
