package dev.quorate.conformance.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.conformance.trace.Itf;
import dev.quorate.conformance.trace.Trace;
import dev.quorate.suite.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the texts that the page of a trace shows for each step. */
class SourcesTest {
    @Test
    void eachActionHasItsJavaMethodAndSaysWhyItIsSafe() {
        Sources sources =
                new Sources(Optional.of(Repository.CATALOG), Repository.ROOT.resolve("impl/consensus/src/main/java"));
        List<String> missing = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Path file : Repository.TRACES.files()) {
            if (seen.add(Repository.TRACES.specOf(file))) {
                Trace trace = Itf.read(file);
                sources.actions(trace).forEach((event, action) -> {
                    boolean isOfNetwork = event.equals("Lose");
                    if (!action.texts().containsKey("spec")
                            || (!isOfNetwork && !action.texts().containsKey("java"))) {
                        missing.add(trace.header().spec() + " " + event + ": "
                                + action.texts().keySet());
                    }
                    if (!action.why().toLowerCase(Locale.ROOT).contains("safe")) {
                        missing.add(trace.header().spec() + " " + event + " does not say why it is safe");
                    }
                });
            }
        }
        assertEquals(List.of(), missing);
    }
}
