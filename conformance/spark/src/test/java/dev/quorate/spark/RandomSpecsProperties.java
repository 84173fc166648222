package dev.quorate.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.randomspecs.RandomSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;
import net.jqwik.api.statistics.Statistics;

/** With tasks that fail, Spark must find what one machine finds: the verdict, all counts and the counterexample. */
class RandomSpecsProperties {
    private static final int MOST_STATES = 300;

    private Path folder;
    private Searches spark;

    @BeforeProperty
    void start() throws IOException {
        folder = Files.createTempDirectory("quorate-random-");
        spark = new Searches(12);
        FlakyFiles.inTasks = 0.02;
    }

    @AfterProperty
    void stop() throws IOException {
        spark.close();
        Folders.delete(folder);
    }

    @Tag("full")
    @Property(tries = 10)
    void sparkAgreesWithOneMachine(@ForAll("specs") RandomSpec spec) {
        ModelChecker task = Searches.task(spec.write(folder), List.of(), MOST_STATES);
        String expected = Searches.onOneMachine(task);
        Assume.that(!expected.startsWith("UNDECIDED"));
        Searched searched = spark.search(task, folder, true);
        // The two look at the limit at different moments. So one machine may have a verdict beyond it, and Spark none.
        Matcher states = Pattern.compile("(\\d+) distinct").matcher(expected);
        boolean isBeyond = states.find() && Long.parseLong(states.group(1)) >= MOST_STATES;
        Assume.that(!(isBeyond && Searches.summary(searched.answer()).startsWith("UNDECIDED")));
        if (searched.answer().isEmpty()) {
            boolean hasFailed = expected.matches("(?s)(ERROR|INVALID|VIOLATED The first argument of Assert).*");
            boolean hasReason = searched.note().matches("it has (a liveness property|no initial state).*");
            assertTrue(hasReason || hasFailed, searched.note());
        } else {
            assertEquals(expected, Searches.summary(searched.answer()));
        }
        Statistics.collect(Searches.summary(searched.answer()).replaceFirst("(?s) .*", ""));
    }

    @Tag("soak")
    @Property(tries = 400)
    void sparkAgreesWithOneMachineOnManySpecs(@ForAll("specs") RandomSpec spec) {
        sparkAgreesWithOneMachine(spec);
        Statistics.coverage(kinds -> {
            kinds.check("VERIFIED").percentage(share -> share > 10);
            kinds.check("VIOLATED").percentage(share -> share > 10);
        });
    }

    @Provide
    Arbitrary<RandomSpec> specs() {
        return RandomSpec.all();
    }
}
