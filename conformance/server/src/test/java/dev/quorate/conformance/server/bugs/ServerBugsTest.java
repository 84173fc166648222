package dev.quorate.conformance.server.bugs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.bugs.BugSource;
import dev.quorate.suite.bugs.CoreLayer;
import dev.quorate.suite.bugs.KnownBug;
import dev.quorate.suite.bugs.Layer;
import dev.quorate.suite.bugs.PlantedBugsTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Repeats the finds of whole servers, and those of the bugs of this module. */
@Tag("long")
class ServerBugsTest extends PlantedBugsTest {
    @Override
    protected BugSource source() {
        return new ServerBugs();
    }

    @Override
    protected boolean namesAProperty(Layer layer) {
        return super.namesAProperty(layer) || source().layers().contains(layer);
    }

    /** Whole servers are too slow for CI. There, {@link BuggyReplicasTest} stands for these finds. */
    @Override
    @ParameterizedTest(name = "{0}")
    @MethodSource("oneOfEachBug")
    @Tag("full")
    protected void isStillFound(Find find) {
        super.isStillFound(find);
    }

    /** The other layers try the correct code with each find. This one takes too long for that. */
    @Test
    @Tag("full")
    void theCorrectMailboxHasNoRace() throws IOException, InterruptedException {
        assertTrue(MailboxRaces.isRight(Optional.empty()));
    }

    @Test
    void theManualCountsTheFindsThatAreRepeated() throws IOException {
        String page =
                Files.readString(Repository.ROOT.resolve("docs/figures.md")).replaceAll("\\s+", " ");
        List<KnownBug> shipped =
                BUGS.stream().filter(bug -> bug.about().seen().length > 0).toList();
        for (String sentence : List.of(
                "%d of them repeat bugs of other systems".formatted(shipped.size()),
                "The comparison of each step finds %d of the %d, simulation %d, and the check of its logs %d."
                        .formatted(
                                count(shipped, CoreLayer.CONFORM),
                                shipped.size(),
                                count(shipped, CoreLayer.SIMULATE),
                                count(shipped, CoreLayer.VALIDATE)),
                "For %d of them, we also made the same mistake in the spec,"
                        .formatted(count(shipped, CoreLayer.MODEL_CHECK)))) {
            assertTrue(page.contains(sentence), sentence);
        }
        for (Layer layer : BugCatalog.layers()) {
            assertFalse(count(shipped, layer) == shipped.size(), "the page says that no check finds them all");
        }
    }

    private static long count(List<KnownBug> bugs, Layer layer) {
        return bugs.stream().filter(bug -> RECORDED.of(bug, layer).isPresent()).count();
    }
}
