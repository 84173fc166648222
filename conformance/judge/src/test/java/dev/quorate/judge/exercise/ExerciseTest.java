package dev.quorate.judge.exercise;

import static dev.quorate.judge.exercise.ExerciseStage.ELECTIONS;
import static dev.quorate.judge.exercise.ExerciseStage.REPLICATION;
import static dev.quorate.judge.exercise.ExerciseStage.SAFETY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.TextFile;
import dev.quorate.judge.exercise.Variant.Mistake;
import dev.quorate.suite.cli.Quorate;
import dev.quorate.suite.cli.Run;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Does the exercise with and without mistakes. */
@Tag("long")
class ExerciseTest {
    @TempDir
    private Path folder;

    private Grader grader(Variant variant) throws IOException {
        Exercise exercise = new Exercise(folder);
        Files.writeString(exercise.submission(), variant.code());
        return new Grader(exercise, 1, Duration.ZERO);
    }

    private String failure(ExerciseStage stage, Variant variant) throws IOException {
        Grader.Result result = grader(variant).grade(stage);
        assertFalse(result.passed(), variant.name());
        return String.join("\n", result.report());
    }

    /** The code passes, and none of its steps would get a hint. */
    private void assertPasses(Variant variant, long steps, ExerciseStage... stages) throws IOException {
        Grader grader = grader(variant);
        for (ExerciseStage stage : stages) {
            Hints hints = new Hints();
            assertEquals(List.of(), grader.grade(stage, steps, hints).report(), stage.name());
            assertEquals(List.of(), hints.best(), stage.name());
        }
    }

    @Test
    void theFilesToBeginWithFailAsThePageShows() throws IOException {
        Run.of("exercise", folder.toString()).assertEnds(2, "to begin, run `quorate exercise --new " + folder + "`");
        Run.of("exercise", "--new", folder.toString()).assertEnds(0, "MyRaft.java");
        Run.of("exercise", "--new", folder.toString()).assertEnds(2, "the exercise is here already");
        Run run = Run.of("exercise", folder.toString());
        run.assertEnds(1, "No node ever becomes the leader.");
        String page = Files.readString(Repository.ROOT.resolve("docs/exercise.md"));
        // A slow machine also prints its progress.
        String result = run.text().replaceAll("(?m)^  1 elections .*\n", "");
        assertTrue(page.contains(result.replace(folder.toString(), "my-raft").indent(4)), run.text());
    }

    @Tag("full")
    @Test
    void aWatchedFileIsJudgedAgainWhenItIsSaved(@TempDir Path output) throws IOException {
        Path file = Files.writeString(folder.resolve("MyRaft.java"), "class MyRaft { First a; }");
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        Path log = output.resolve("printed.txt");
        Process watch = Run.inNewJvm(Quorate.class, "exercise", "--watch", folder.toString())
                .redirectOutput(log.toFile())
                .start();
        try {
            awaitText(watch, log, "First");
            AtomicFile.write(file, "class MyRaft { Second a; }");
            awaitText(watch, log, "Second");
        } finally {
            watch.destroyForcibly().onExit().join();
        }
    }

    private static void awaitText(Process process, Path log, String text) {
        Await.within(
                Duration.ofMinutes(5),
                () -> !process.isAlive() || TextFile.read(log).contains(text));
        assertTrue(process.isAlive() && TextFile.read(log).contains(text), () -> TextFile.read(log));
    }

    @Tag("full")
    @Test
    void onlyClassesAreCompiled() throws IOException {
        Files.writeString(folder.resolve(".#MyRaft.java"), "student@laptop.4711");
        Files.writeString(folder.resolve("module-info.java"), "module raft {}");
        Files.createDirectory(folder.resolve("Old.java"));
        assertPasses(Variant.PAPER, 2_000, ELECTIONS);
    }

    @Tag("full")
    @Test
    void theCompilersMessagesAreShown() throws IOException {
        Files.writeString(
                folder.resolve("MyRaft.java"),
                Variant.of("no semicolon", "votedFor = id;", "votedFor = id").code());
        Run.of("exercise", folder.toString()).assertEnds(2, "MyRaft.java:10: error: ';' expected");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            while (role != null) { }                  @ the step does not end at MyRaft.java:8
            timeout();                                @ StackOverflowError at MyRaft.java:8
            termAt(5);                                @ for length 0 at MyRaft.java:8
            currentTerm++; commitIndex = -1;          @ commitIndex is negative
            send(new RequestVote(id, "n9", 1, 0, 0)); @ lastLogTerm=0] at MyRaft.java:8
            System.out.println("term " + currentTerm); termAt(5); @ printed   term 0
            """)
    void whatTheCodeDoesWrongIsReportedAsItsOwn(String line, String message) throws IOException {
        String failure = failure(ELECTIONS, Variant.of(line, "currentTerm++;", line));
        assertTrue(failure.contains(message), failure);
    }

    @Test
    void codeThatIsNotDeterministicGetsNoVerdict() throws IOException {
        Grader grader = grader(
                Variant.of("counts all runs", "extends Node {", "$0 static int runs; { currentTerm = runs++; }"));
        String message = assertThrows(BadInputException.class, () -> grader.grade(ELECTIONS))
                .getMessage();
        assertTrue(message.startsWith("Your code is not deterministic"), message);
    }

    @Test
    void theRaftOfThePaperPasses() throws IOException {
        assertPasses(Variant.PAPER, 10_000, ExerciseStage.values());
    }

    @Tag("full")
    @Test
    void aStageDoesNotNeedTheRulesOfALaterOne() throws IOException {
        Grader grader = grader(Variant.ONE_LEADER);
        for (ExerciseStage stage : List.of(ELECTIONS, REPLICATION)) {
            assertEquals(List.of(), grader.grade(stage, 10_000, new Hints()).report());
        }
        assertTrue(failure(SAFETY, Variant.ONE_LEADER).startsWith("broken"));
    }

    @Tag("full")
    @Test
    void theMistakeOfFigure8HasARuleAPageAndAHint() throws IOException {
        String failure = failure(SAFETY, Variant.FIGURE_8.variant());
        Path page = folder.resolve("failures/own-term.html");
        assertTrue(failure.contains("Figure 8") && failure.contains("see " + page), failure);
        assertTrue(failure.contains("commitIndex: yours"), failure);
        String data = Files.readString(page).replaceFirst("(?s).*id=\"data\">(.*?)</script>.*", "$1");
        assertFalse(data.contains("#unserializable"), "the viewer cannot place such a node");
        List.of("Breaks OwnTerm", "AppendEntriesReply", "nextIndex")
                .forEach(word -> assertTrue(data.contains(word), word));
        List.of("Ack", "lastApplied", "Heartbeat").forEach(word -> assertFalse(data.contains(word), word));
    }

    @Tag("full")
    @Test
    void aHarmlessDoubtMakesTheSearchLongerAndDoesNotFail() throws IOException {
        Variant variant = Variant.of("counts a ghost", "votesGranted.add(id);", "$0 votesGranted.add(\"ghost\");")
                .and("isMajority(votesGranted.size())", "isMajority(votesGranted.size() - 1)");
        Grader.Result result = grader(variant).grade(ELECTIONS, 2_000, new Hints());
        assertTrue(result.passed() && result.steps() > 20_000, result.toString());
        assertTrue(result.report().get(0).startsWith("doubt"), result.toString());
    }

    @Tag("full")
    @Test
    void aVoteForARequestOfAnEarlierTermIsAtLeastADoubt() throws IOException {
        Variant variant = Variant.of("votes late", "m.term() == currentTerm && (votedFor", "(votedFor");
        Grader.Result result = grader(variant).grade(ELECTIONS, 20_000, new Hints());
        assertTrue(result.report().toString().contains("handleRequestVote("), result.toString());
    }

    @Tag("full")
    @Test
    void aCandidateThatNeverStandsAgainHasNotMiscounted() throws IOException {
        Variant variant =
                Variant.of("stands once", "if (role == Role.LEADER) { return;", "if (role != Role.FOLLOWER) { return;");
        assertEquals(
                List.of(), grader(variant).grade(ELECTIONS, 10_000, new Hints()).report());
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            role = Role.LEADER;  @ $0 commitIndex = log.size(); @ commitIndex: yours
            commitIndex = match; @ commitIndex = log.size() + 1; @ commitIndex is beyond the end of its log
            """)
    void aWrongCommitIndexIsShownWhereItIsSet(String right, String wrong, String message) throws IOException {
        String failure = failure(SAFETY, Variant.of(wrong, right, wrong));
        assertTrue(failure.contains(message), failure);
    }

    @Test
    void codeThatExitsHasNotPassed() throws Exception {
        grader(Variant.of("exits", "role = Role.LEADER;", "System.exit(0);"));
        String java = ProcessHandle.current().info().command().orElseThrow();
        String classes = System.getProperty("java.class.path");
        Process process = new ProcessBuilder(
                        java, "-cp", classes, Quorate.class.getName(), "exercise", folder.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(2, process.waitFor(), output);
        assertTrue(output.contains("has called System.exit at MyRaft.java:"), output);
    }

    @Tag("full")
    @Test
    void aLeaderMayStepDownAlthoughItsFollowersStillBelieveInIt() throws IOException {
        Variant variant = Variant.of(
                        "checks its quorum, and is sticky",
                        "extends Node {",
                        "$0 boolean isLed; int beats; java.util.Set<String> heard = new java.util.HashSet<>();")
                .and("currentTerm++;", "$0 isLed = false; beats = 0; heard.clear();")
                .and("void handleRequestVote(RequestVote m) {", "$0 if (isLed && role != Role.LEADER) return;")
                .and("int index = m.prevLogIndex();", "$0 isLed = true;")
                .and("int match = matchIndex.get(m.from());", "$0 heard.add(m.from());")
                .and(
                        "void sendAppendEntries(String peer) {",
                        "$0 if (++beats % (10 * peers.size()) == 0) {"
                                + " if (!isMajority(heard.size() + 1)) { role = Role.FOLLOWER; return; } heard.clear(); }");
        assertEquals(
                List.of(),
                grader(variant).grade(REPLICATION, 50_000, new Hints()).report());
    }

    @Tag("full")
    @Test
    void c0IsANoOp() throws IOException {
        Variant variant = Variant.of("c0", "role = Role.LEADER;", "$0 log.add(new Entry(currentTerm, \"c0\"));");
        assertPasses(variant, 2_000, ELECTIONS);
    }

    @Tag("full")
    @Test
    void indexZeroMayHaveANegativeTerm() throws IOException {
        Variant variant = Variant.of("-1", "termAt(lastLogIndex())));", "lastTerm(log.size())));")
                .and("lastTerm = termAt(", "lastTerm = lastTerm(")
                .and("prev, termAt(prev)", "prev, lastTerm(prev)")
                .and("termAt(index) != m.prevLogTerm()", "lastTerm(index) != m.prevLogTerm()")
                .and("extends Node {", "$0 int lastTerm(int index) { return index == 0 ? -1 : termAt(index); }");
        assertPasses(variant, 2_000, ELECTIONS, REPLICATION);
    }

    @Tag("full")
    @Test
    void aLeaderMayCommitAfterARoundOfHeartbeats() throws IOException {
        Variant variant = Variant.of("commits late", "commitIndex = match;", "known = Math.max(known, match);")
                .and("extends Node {", "$0 int known;")
                .and("role = Role.LEADER;", "$0 known = commitIndex;");
        String commit = "$0 if (peer.equals(java.util.Collections.max(peers))) commitIndex = known;";
        assertPasses(variant.and("log.size()), commitIndex));", commit), 2_000, REPLICATION);
    }

    static List<Variant> correct() {
        return Variant.CORRECT;
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("correct")
    void aCorrectDesignPasses(Variant variant) throws IOException {
        assertPasses(variant, 40_000, ExerciseStage.values());
    }

    static List<Mistake> harmful() {
        return Variant.HARMFUL;
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("harmful")
    void aMistakeIsFoundInItsStage(Mistake mistake) throws IOException {
        failure(mistake.stage(), mistake.variant());
    }
}
