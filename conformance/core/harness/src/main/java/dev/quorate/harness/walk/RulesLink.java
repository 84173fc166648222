package dev.quorate.harness.walk;

import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the proved rules of a protocol run beside a trace. The module, such as {@code TraceRaftLink}, takes each state with
 * {@code See(state, event)}. Its own steps then work off the variable {@code todo}, and its invariant judges the result.
 */
public record RulesLink(Path configuration, List<Path> library) {
    /** The link for a spec such as {@code Raft} or {@code RaftComplete}, if the library has one. */
    public static Optional<RulesLink> of(String module, List<Path> library) {
        return library.stream()
                .map(folder -> folder.resolve("Trace" + module.replace("Complete", "") + "Link.cfg"))
                .filter(Files::exists)
                .findFirst()
                .map(file -> new RulesLink(file, library));
    }

    /** Whether a trace keeps the rules. It must begin in the initial state of the spec. */
    public WalkSpec.Answer follow(Trace trace) {
        Map<String, Value> constants = new HashMap<>(trace.header().constants());
        constants.put("Length", Value.of(trace.states().size()));
        String text = ModelFile.withValues(TextFile.read(configuration), constants);
        String module = configuration.getFileName().toString().replace(".cfg", "");
        return WalkSpec.answer(module, configuration, text, library, spec -> LinkCheck.follow(spec, trace));
    }
}
