package dev.quorate.checker.check;

import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.engine.OpenSpec;
import dev.quorate.checker.engine.Replay;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Shows a counterexample as the ALIAS of its configuration asks. The counterexample itself keeps the spec's variables, so
 * that it can be saved and replayed.
 */
@NullMarked
final class Alias {
    private Alias() {}

    /**
     * Gives one line for each state, or says why the alias cannot be evaluated, which does not change the verdict. It gives
     * none if there is no ALIAS, or if an official TLC has already applied it.
     *
     * @return the values that it has shown
     */
    static List<Value> show(
            Model model, List<Path> library, TlcResult result, TlcOptions options, Consumer<String> lines) {
        List<Value> values = new ArrayList<>();
        if (!options.jars().isEmpty()) {
            return values;
        }
        Optional.ofNullable(ModelFile.sections(model).get("ALIAS"))
                .map(String::strip)
                .ifPresent(name -> {
                    try {
                        OpenSpec.withRoom(Optional.empty(), () -> {
                            OpenSpec spec = new OpenSpec(new Source(model, library), options.properties());
                            new Replay(spec, result.trace(), result.loop()).show(name, (value, index) -> {
                                if (index == 0) {
                                    lines.accept("alias     " + name);
                                }
                                lines.accept("%8d  %s".formatted(index, value));
                                values.add(value);
                            });
                            return name;
                        });
                    } catch (BadInputException e) {
                        lines.accept("alias     %s is not shown: %s".formatted(name, e.getMessage()));
                    }
                });
        return values;
    }
}
