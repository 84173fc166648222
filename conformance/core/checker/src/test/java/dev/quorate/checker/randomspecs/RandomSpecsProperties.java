package dev.quorate.checker.randomspecs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;
import net.jqwik.api.statistics.Statistics;

/** Both back ends and TLC must agree on the verdict, the number of states and the length of a counterexample. */
class RandomSpecsProperties {
    private Path folder;

    @BeforeProperty
    void createFolder() throws IOException {
        folder = Files.createTempDirectory("quorate-random-");
    }

    @AfterProperty
    void deleteFolder() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }

    @Tag("long")
    @Property(tries = 120, seed = "1", shrinking = ShrinkingMode.FULL)
    void theCompilerAgreesWithTlc(@ForAll("specs") RandomSpec spec) {
        Comparison found = spec.compare(folder);
        assertEquals("", found.difference());
        // A compiler that refuses everything would agree, too. The usual shares are at least twice these.
        Statistics.collect(found.kind());
        Statistics.coverage(kinds -> {
            kinds.check("verified").percentage(share -> share > 15);
            kinds.check("violates safety").percentage(share -> share > 10);
            kinds.check("violates liveness").percentage(share -> share > 1);
        });
        Statistics.label("at least 20 states")
                .collect(found.states() >= 20)
                .coverage(sizes -> sizes.check(true).percentage(share -> share > 12));
        Statistics.label(spec.theme().name()).collect(found.kind()).coverage(kinds -> {
            kinds.check("error").percentage(share -> share < (spec.theme() == Theme.ILL_TYPED ? 90 : 60));
            kinds.check("undecided").percentage(share -> share < 60);
        });
    }

    @Tag("full")
    @Property(tries = 350, seed = "1", shrinking = ShrinkingMode.FULL)
    void theCompilerAgreesWithTlcOnMoreSpecs(@ForAll("specs") RandomSpec spec) {
        theCompilerAgreesWithTlc(spec);
    }

    @Tag("soak")
    @Property(tries = 3_500, shrinking = ShrinkingMode.FULL)
    void theCompilerAgreesWithTlcOnManySpecs(@ForAll("specs") RandomSpec spec) {
        theCompilerAgreesWithTlc(spec);
    }

    @Provide
    Arbitrary<RandomSpec> specs() {
        return RandomSpec.all();
    }
}
