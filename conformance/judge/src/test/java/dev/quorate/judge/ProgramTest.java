package dev.quorate.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Status;
import dev.quorate.judge.rules.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that speak the line protocol, and programs that get it wrong. */
@DisabledOnOs(OS.WINDOWS)
class ProgramTest {
    private static final Path EXAMPLE = Path.of("raft.py");
    private static final String HELLO = "{\"id\":1,\"version\":1,\"delivery\":\"calls\",\"features\":[],\"sizes\":[3]}";

    @TempDir
    private Path folder;

    private Judgement judge(int steps, String... command) {
        try (Program program = new Program(List.of(command), false)) {
            return new Judge(program)
                    .steps(steps)
                    .untilFirstFailure()
                    .effort(Duration.ZERO)
                    .savingIn(folder)
                    .search();
        }
    }

    /** A program that starts its nodes, and then runs a command for each further request, whose number is $id. */
    private static String[] shell(String command) {
        @SuppressWarnings("InlineFormatString")
        String script = """
                read -r line; echo '%s'; id=1
                while read -r line; do
                    id=$((id + 1))
                    case $line in *'"start"'*) echo "{\\"id\\":$id,\\"facts\\":[]}" ;; *) %s ;; esac
                done""";
        return new String[] {"sh", "-c", script.formatted(HELLO, command)};
    }

    private void assertRefused(String part, String... command) {
        String message =
                assertThrows(BadInputException.class, () -> judge(1, command)).getMessage();
        assertTrue(message.contains(part), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    {"type":"Vote","to":2}                    | "term" is missing or wrong
                    {"type":"Vote","to":2,"term":"1"}         | "term" is missing or wrong
                    {"type":"Vote","to":2,"term":1.5}         | "term" is missing or wrong
                    {"type":"Vote","to":2,"term":0}           | terms count from 1
                    {"type":"Vote","term":1}                  | the number of its receiver
                    {"type":"Vote","to":9,"term":1}           | sent a message to node 9
                    {"type":"Voted","to":2,"term":1}          | the "type" must be one of Ack,
                    {"type":"Other","to":2}                   | needs a text
                    {"type":"StoreLog","index":1}             | "entries" is missing or wrong
                    {"type":"StoreLog","index":0,"entries":[]} | the first entry has the index 1
                    {"type":"StoreTerm","term":1,"votedFor":99} | votedFor is the number of a node
                    {"type":"Applied","index":1}              | report only commands
                    {"type":"Answered","read":77777,"index":0} | nobody has asked for this read
                    7                                         | the "type" must be one of
                    """)
    void aWrongFactIsNamedAndBreaksNoRule(String fact, String message) {
        assertRefused(message, shell("printf '{\"id\":%s,\"facts\":[%s]}\\n' $id '" + fact + "'"));
    }

    @Test
    void aWrongLineIsShown() {
        assertRefused("write logs to standard error: tick tock", shell("echo tick tock"));
        assertRefused("expected one line with \"id\"", shell("echo '{\"id\":1,\"facts\":[]}'"));
        assertRefused("expected a list \"facts\"", shell("echo \"{\\\"id\\\":$id}\""));
    }

    @Test
    void theOptionalRequestsHaveTheFieldsThatTheProtocolNames() throws IOException {
        Path requests = folder.resolve("requests");
        String[] command = shell("echo \"$line\" >> '" + requests + "'; echo \"{\\\"id\\\":$id,\\\"facts\\\":[]}\"");
        command[2] = command[2]
                .replace("calls", "views")
                .replace("[],\"sizes", "[\"leases\",\"transfers\",\"membership\"],\"sizes");
        Path scenario = Files.writeString(folder.resolve("run.txt"), """
                judge raft with 4 nodes, 3 voters, seed 1
                lease-read n1 r5
                transfer n1 n2
                add n1 n4
                remove n1 n3
                partition n1 n2
                """);
        try (Program program = new Program(List.of(command), false)) {
            new Judge(program).savingIn(folder).replay(scenario);
        }
        String sent = Files.readString(requests).replace('"', '\'');
        for (String request : List.of(
                "'do':'lease-read','node':1,'read':5}",
                "'do':'transfer','node':1,'peer':2}",
                "'do':'add','node':1,'peer':4}",
                "'do':'remove','node':1,'peer':3}",
                "'do':'view','node':1,'reachable':[1, 2]}")) {
            assertTrue(sent.contains(request), request + " in " + sent);
        }
    }

    @Test
    void aProgramThatDoesNotStartIsNamed() {
        assertRefused("cannot run no-such-program", "no-such-program");
        assertRefused("status 3\nno disk", "sh", "-c", "echo no disk >&2; exit 3");
        assertRefused("must have \"version\": 1", "sh", "-c", "read -r line; echo '{\"id\":1,\"version\":2}'");
        assertRefused(
                "[datagrams, calls, connections, views], found post",
                "sh",
                "-c",
                "read -r line; echo '" + HELLO.replace("calls", "post") + "'");
    }

    @Test
    void aProgramThatDiesHasCrashed() {
        Judgement judgement = judge(1, shell("echo out of luck >&2; exit 4"));
        assertEquals(Status.BAD_INPUT, judgement.status());
        assertTrue(judgement.crashes().get(0).example().what().endsWith("status 4\nout of luck"), judgement.toString());
    }

    @Test
    void anErrorThatIsNotAStringIsShown() {
        Judgement judgement = judge(1, shell("printf '{\"id\":%s,\"error\":{\"code\":7}}\\n' $id"));
        assertTrue(judgement.crashes().get(0).example().what().endsWith("{\"code\":7}"), judgement.toString());
    }

    @Test
    void anErrorInPlaceOfTheAnswerToHelloIsShown() {
        String refuses =
                "i=0; while read -r line; do i=$((i + 1)); echo \"{\\\"id\\\":$i,\\\"error\\\":\\\"no licence\\\"}\"; done";
        try (Program program = new Program(List.of("sh", "-c", refuses), false)) {
            String why = assertThrows(BadInputException.class, new Judge(program)::search)
                    .getMessage();
            assertTrue(why.endsWith("no licence"), why);
        }
    }

    @Test
    void aProgramThatHangsIsEnded() throws Exception {
        Path pid = folder.resolve("pid");
        try (Program program = new Program(List.of(shell("sleep 600 & echo $! > '" + pid + "'; wait")), false)) {
            Judge judge = new Judge(program).patience(Duration.ofSeconds(1)).savingIn(folder);
            String message =
                    assertThrows(BadInputException.class, judge::search).getMessage();
            assertTrue(message.startsWith("The adapter hangs"), message);
        }
        // A process that was killed has no command, even if nobody has collected its status yet.
        // On a busy machine, the shell may have been ended before it had a child.
        String child = Files.exists(pid) ? Files.readString(pid).strip() : "";
        for (ProcessHandle sleeper : child.lines()
                .flatMap(id -> ProcessHandle.of(Long.parseLong(id)).stream())
                .toList()) {
            assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
                while (sleeper.info().command().isPresent()) {
                    Thread.sleep(10);
                }
            });
        }
    }

    @Test
    @Tag("full")
    void theExampleInPythonKeepsTheRules() {
        Judgement judgement = judge(20_000, "python3", EXAMPLE.toString());
        assertEquals(Status.OK, judgement.status(), judgement.toString());
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "GrantsPreVoteInOldTerm",
                "IgnoresTermOfRefusal",
                "RefusesShorterLog",
                "HeartbeatDoesNotCommit",
                "HeartbeatNamesFirstEntry",
                "NoHeartbeats",
                "CommitNeedsOneMore",
                "TimeoutIsDrawnOnce",
                "DeposedLeaderHasNoTimer",
                "LostMessagesFillTheWindow",
                "CandidateIgnoresPreVotes",
                "WaitsForAllAtFirst",
                "SendsEachCommitOnce",
                "IgnoresKnownSnapshot",
                "IdleLeaderNeedsAll"
            })
    void theDefaultSearchFindsABugOfProgress(String name) {
        Judgement judgement = judgeVariant(name, (int) Judge.DEFAULT_STEPS);
        assertEquals(
                List.of(Rule.Kind.PROGRESS),
                judgement.causes().stream().map(cause -> cause.rule().kind()).toList(),
                judgement.toString());
    }

    @Test
    @Tag("full")
    void aSingleCommandMustBeAnswered() {
        assertEquals(
                "after 400 ticks without faults or further commands, no client was told of success",
                judgeVariant("ReplyWaitsForTheNext", 200_000)
                        .causes()
                        .get(0)
                        .example()
                        .what());
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"RefusalConfirmsRead, ReadQuorum", "ReadsBeforeItLoads, FreshReads"})
    void aWrongReadIsFound(String name, String rule) {
        assertEquals(rule, judgeVariant(name, 200_000).causes().get(0).rule().title());
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"PreVoting", "GroupCommit", "ReadsAtFollowers"})
    void aCorrectVariantPasses(String name) {
        Judgement judgement = judgeVariant(name, 300_000);
        assertEquals(Status.OK, judgement.status(), judgement.toString());
    }

    private Judgement judgeVariant(String name, int steps) {
        return judge(steps, "python3", "src/test/resources/variants.py", EXAMPLE.toString(), name);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        self.waiting.add(command)   | self.report("Succeeded", index=self.last_index(), command=command) | SuccessAfterCommit
        self.waiting.add(command)   | self.report("Refused", command=command)                            | FinalRefusals
        self.waiting.add(command)   | pass                                                               | Progress
        != m["prevLogTerm"]         | < 0                                                                | AckInLog
        """)
    void aWrongAnswerIsFound(String right, String wrong, String rule) throws IOException {
        Path file = Files.writeString(
                folder.resolve("raft.py"), Files.readString(EXAMPLE).replace(right, wrong));
        assertEquals(
                rule,
                judge(200_000, "python3", file.toString())
                        .causes()
                        .get(0)
                        .rule()
                        .title());
    }

    @Test
    @Tag("full")
    void theMistakeInTheReadmeIsFound() throws IOException {
        Path wrong = Files.writeString(
                folder.resolve("raft.py"), Files.readString(EXAMPLE).replace(">= started", ">= started - 1"));
        assertEquals(
                "ReadQuorum",
                judge(200_000, "python3", wrong.toString())
                        .causes()
                        .get(0)
                        .rule()
                        .title());
    }
}
