package dev.quorate.suite.claim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the committed claims agree with their models, and that invalid claims are refused. */
class ClaimsTest {
    private static final Path OWN = Repository.ROOT.resolve("specs/claims.yaml");

    private static final String WHOLE = """
            - id: raft/safe
              claim: Raft is safe.
              source: a paper
              command: check raft/small
              finds: verified
              verdict: checked
            """;

    @TempDir
    private Path folder;

    @Test
    void thereAreAtLeastFortyClaims() {
        assertTrue(Claims.read(OWN).list().size() >= 40);
    }

    /** {@code ModelsTest} checks the models. This test only compares the expected results. */
    @TestFactory
    Stream<DynamicTest> aClaimAgreesWithItsModel() {
        Map<String, String> expected =
                Catalog.read(Repository.ROOT.resolve("specs")).select(List.of(), Size.MEDIUM).stream()
                        .collect(Collectors.toMap(
                                model -> model.id(),
                                model -> model.expectation().toString()));
        return each(claim -> {
            if (claim.arguments().get(0).equals("check")) {
                assertEquals(2, claim.arguments().size(), "the command names one model");
                assertEquals(expected.get(claim.arguments().get(1)), claim.finds());
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> theVerdictFitsTheResult() {
        return each(claim -> {
            boolean holds = List.of("verified", "linearizable", "sequentially consistent")
                    .contains(claim.finds());
            boolean fails =
                    claim.finds().startsWith("violates ") || claim.finds().startsWith("not ");
            assertTrue(
                    switch (claim.verdict()) {
                        case PROVED -> claim.finds().startsWith("proved ");
                        case CHECKED -> holds && isExhaustive(claim);
                        case TESTED -> holds && !isExhaustive(claim);
                        case REFUTED, SHOWN -> fails;
                        case COUNTED -> !holds && !fails;
                    },
                    claim::toString);
        });
    }

    /** Whether the command searches every state of a model. */
    private static boolean isExhaustive(Claim claim) {
        return claim.arguments().get(0).equals("check");
    }

    @TestFactory
    Stream<DynamicTest> theTraceOfAClaimExists() {
        return each(claim -> claim.trace()
                .ifPresent(trace -> assertTrue(
                        Files.exists(Repository.ROOT.resolve("traces").resolve(trace + ".itf.json")), trace)));
    }

    private static Stream<DynamicTest> each(java.util.function.Consumer<Claim> test) {
        return Claims.read(OWN).list().stream()
                .map(claim -> DynamicTest.dynamicTest(claim.id(), () -> test.accept(claim)));
    }

    @Test
    void anInvalidClaimIsRefused() throws IOException {
        assertEquals(1, read(WHOLE).list().size());
        assertRefused(text -> text.replace("source", "sauce"), "claim 1: unknown field \"sauce\"");
        assertRefused(text -> text.replace("  source: a paper\n", ""), "claim 1: missing field \"source\"");
        assertRefused(text -> text.replace("checked", "sure"), "claim 1: unknown verdict \"sure\"");
        assertRefused(text -> text.replace("checked", "proved"), "\"proved\" exactly if");
        String proof = WHOLE.replace("check raft/small", "prove raft").replace("verified", "proved Agreement");
        assertEquals(1, read(proof.replace("checked", "proved")).list().size());
        assertRefused(text -> proof, "\"proved\" exactly if");
        assertRefused(
                text -> proof.replace("checked", "proved").replace("prove raft", "prove raft/fault"), "exactly if");
        assertRefused(text -> text.replace("raft/safe", "safe"), "expected an id such as");
        assertRefused(text -> text + text, "two claims have the id raft/safe");
        assertRefused(text -> "claims:\n", "expected a list of claims");
        assertRefused(text -> "- id: [", "invalid YAML");
    }

    @Test
    void claimsAreSelectedByIdOrTopic() throws IOException {
        Claims claims = read(WHOLE + WHOLE.replace("raft/safe", "zab/safe"));
        assertEquals(2, claims.select(List.of()).size());
        assertEquals("zab/safe", claims.select(List.of("zab")).get(0).id());
        assertEquals("raft/safe", claims.select(List.of("raft/safe")).get(0).id());
        assertThrows(BadInputException.class, () -> claims.select(List.of("raft/sane")));
    }

    private void assertRefused(Function<String, String> change, String message) {
        BadInputException refusal = assertThrows(BadInputException.class, () -> read(change.apply(WHOLE)));
        assertTrue(refusal.getMessage().contains(message), refusal::getMessage);
    }

    private Claims read(String text) throws IOException {
        Path file = folder.resolve("claims.yaml");
        Files.writeString(file, text);
        return Claims.read(file);
    }
}
