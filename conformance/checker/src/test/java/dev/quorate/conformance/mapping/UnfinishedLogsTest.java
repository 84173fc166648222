package dev.quorate.conformance.mapping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.tlc.TlcOptions;
import dev.quorate.conformance.validation.Validation;
import dev.quorate.conformance.value.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs that cannot be checked to their end. */
@Tag("long")
class UnfinishedLogsTest {
    private static final String SPEC = """
            VARIABLE n
            Init == n = 0
            Up == n' = n + 1
            Think == (\\A i, j \\in 1..900000 : i + j > 0) = TRUE /\\ UNCHANGED n
            Next == Up \\/ Think
            """;
    private static final String RULES = "event: $op\nevents: {up: Up, think: Think}\nstate: {n: $n}\n";

    @TempDir
    private Path folder;

    @Test
    void aDamagedLineIsNamedForWhatItIs() throws IOException {
        Example example = new Example(folder, SPEC, RULES);

        example.refuses("{'op':'up'}; {'op':'u", "1.log:2: the last line is incomplete");
        example.refuses("{'op':'u; {'op':'up'}", "2.log:1: expected a JSON object, found a line that is not JSON");
        example.refuses("{'kind':'up'}", "the line has no field \"op\"");
        example.refuses("{'op':'up','n':null}", "the field \"n\" is null");
    }

    @Test
    void theMappingSaysWhatNullMeans() throws IOException {
        String log = "{'op':'up','n':null}";

        new Example(folder, SPEC, RULES + "values: {null: _}\n").accepts(log).verify();
        new Example(folder, SPEC, RULES + "values: {null: 0}\n").rejects(log).verify();
    }

    @Test
    void aTimeLimitKeepsWhatWasFound() throws IOException {
        Example example = new Example(folder, SPEC, RULES);
        List<Path> logs =
                List.of(example.log("{'op':'up','n':7}"), example.log("{'op':'up'}; {'op':'up'}; {'op':'think'}"));

        // The first lines need a small part of the limit. On a busy machine, a longer one is tried.
        List<Validation> runs = List.of();
        for (int seconds = 1; seconds < 100 && (runs.size() < 2 || runs.get(1).explained() < 2); seconds *= 3) {
            Optional<Duration> limit = Optional.of(Duration.ofSeconds(seconds));
            runs = example.check(logs, new TlcOptions(List.of(), limit, Optional.empty(), OptionalInt.empty()))
                    .runs();
        }

        assertEquals(Status.FAILED, runs.get(0).status());
        assertEquals(Status.UNDECIDED, runs.get(1).status());
        assertTrue(runs.get(1).story().get(0).endsWith("is over; 2 lines were explained until then"), runs::toString);
    }
}
