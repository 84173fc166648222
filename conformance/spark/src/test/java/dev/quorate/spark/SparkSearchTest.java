package dev.quorate.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.tlc.TlcOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class SparkSearchTest {
    /** 1,024 states in 11 levels. The VIEW hides the last step, so the order of the search matters. */
    private static final String BITS = """
            VARIABLES last, on
            Init == on = {} /\\ last = 0
            Next == \\E bit \\in 1..10 : on' = on \\cup {bit} /\\ last' = bit
            View == on
            """;

    private static Searches spark;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        spark = new Searches(200);
    }

    @AfterAll
    static void stop() {
        spark.close();
    }

    @AfterEach
    void stopFailing() {
        FlakyFiles.inTasks = 0;
        FlakyFiles.inDriver = 0;
        FlakyFiles.beforeStates = () -> {};
    }

    private ModelChecker task(String definitions, String configuration, long mostStates) throws IOException {
        Path module = folder.resolve("Spec.tla");
        Files.writeString(module, "---- MODULE Spec ----\nEXTENDS Naturals, Sequences, TLC\n" + definitions + "\n====");
        Path file = Files.writeString(folder.resolve("Spec.cfg"), "INIT Init\nNEXT Next\n" + configuration);
        return Searches.task(ModelFile.readPlain(file, "own", module, Expectation.VERIFIED), List.of(), mostStates);
    }

    private ModelChecker bits(String invariant) throws IOException {
        return task(BITS + "Inv == " + invariant, "VIEW View\nINVARIANT Inv", Long.MAX_VALUE);
    }

    private String search(ModelChecker task) {
        return Searches.summary(spark.search(task, folder, false).answer());
    }

    /** An earlier sketch remembered which states it had sent. One repeated task made it lose a fifth of them. */
    @Tag("full")
    @Test
    void tasksThatFailAtRandomPlacesLoseNoState() throws IOException {
        ModelChecker task = bits("TRUE");
        FlakyFiles.FAILURES.set(0);
        FlakyFiles.inTasks = 0.1;
        assertEquals(Searches.onOneMachine(task), search(task));
        assertTrue(FlakyFiles.FAILURES.get() > 20);
        assertFalse(Files.exists(folder.resolve("own-Spec")));
    }

    /** The first is false only in states that are not new, so TLC never evaluates it there. */
    @ParameterizedTest
    @ValueSource(strings = {"~(on = {1, 2} /\\ last = 1) /\\ on # {2, 5, 7}", "last # 0"})
    void aViolationHasTheCountsAndTheTraceOfOneMachine(String invariant) throws IOException {
        ModelChecker task = bits(invariant);
        assertEquals(Searches.onOneMachine(task), search(task));
    }

    @Tag("full")
    @Test
    void aSearchContinuesWhereverItsDriverHasFailed() throws IOException {
        ModelChecker task = bits("on # 1..8");
        FlakyFiles.inDriver = 0.03;
        List<String> notes = new ArrayList<>();
        String found = "UNDECIDED";
        while (found.startsWith("UNDECIDED")) {
            try {
                Searched searched = spark.search(task, folder, false);
                found = Searches.summary(searched.answer());
                notes.add(searched.note());
            } catch (BadInputException e) {
                assertTrue(e.getMessage().contains("a planted failure"), e.getMessage());
            }
            // Otherwise it might never get through the last steps.
            FlakyFiles.inDriver = notes.size() < 5 ? 0.03 : 0;
        }
        assertEquals(Searches.onOneMachine(task), found);
    }

    private void interrupt() throws IOException {
        assertTrue(search(task(BITS + "Inv == TRUE", "VIEW View\nINVARIANT Inv", 20))
                .startsWith("UNDECIDED"));
    }

    @Test
    void aCheckpointOfAnotherSpecIsRefusedAndKept() throws IOException {
        interrupt();
        ModelChecker other = bits("on # {1}");
        assertTrue(assertThrows(BadInputException.class, () -> search(other))
                .getMessage()
                .contains("another spec"));
        assertEquals(
                "searched on Spark, continued after level 3 with 56 states",
                spark.search(bits("TRUE"), folder, false).note());
        interrupt();
        assertTrue(Searches.summary(spark.search(bits("on # {1}"), folder, true).answer())
                .startsWith("VIOLATED"));
    }

    @Tag("full")
    @Test
    void aCheckpointOfAnotherVersionIsRefused() throws IOException {
        interrupt();
        Path file = folder.resolve("own-Spec/level-3.json");
        String level = Files.readAllLines(file).get(0).replace(SparkConnection.version() + "-", "older-");
        Files.writeString(file, Checkpoints.withChecksum(level));
        ModelChecker same = bits("TRUE");
        assertTrue(assertThrows(BadInputException.class, () -> search(same))
                .getMessage()
                .contains("version of Quorate"));
    }

    @Test
    void aCheckpointInAnotherFormatIsRefused() throws IOException {
        interrupt();
        Path file = folder.resolve("own-Spec/level-3.json");
        String level = Files.readAllLines(file).get(0).replace("\"signature\"", "\"facts\":[],\"signature\"");
        Files.writeString(file, Checkpoints.withChecksum(level));
        ModelChecker same = bits("TRUE");
        assertTrue(assertThrows(BadInputException.class, () -> search(same))
                .getMessage()
                .contains("version of Quorate"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x < 2 /\\ x' = x + 1                                   |                                | deadlock
            x' = x + 1                                            | PROPERTY Step                  | Step
            x' = x + 1                                            | INVARIANT Inv CONSTRAINT Inv   | Inv
            x' = TLCGet("level")                                  | INVARIANT Inv                  | Inv
            x' = x + 1 + Deep(20000)                              | INVARIANT Inv                  | Inv
            x' = x + Len(CHOOSE s \\in {"z" \\o "z", "y" \\o ""} : TRUE) | INVARIANT Inv         | Inv
            """)
    void eachKindOfViolationIsThatOfOneMachine(String next, String configuration, String violated) throws IOException {
        String spec = """
                VARIABLE x
                RECURSIVE Deep(_)
                Deep(n) == IF n = 0 THEN x - x ELSE Deep(n - 1)
                Init == x = 0
                Inv == x < 2
                Step == [][x' < 2]_x
                Next ==\s""" + next;
        ModelChecker task = task(spec, configuration == null ? "" : configuration, 100);
        String found = search(task);
        assertTrue(found.startsWith("VIOLATED " + violated), found);
        assertEquals(Searches.onOneMachine(task), found);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"prints", "states", "seen"})
    void aDamagedCheckpointGivesNoVerdict(String kind) throws IOException {
        interrupt();
        try (Stream<Path> files = Files.list(folder.resolve("own-Spec/level-3"))) {
            Path file = files.filter(each -> each.getFileName().toString().startsWith(kind))
                    .findAny()
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length - 1] ^= 1;
            Files.write(file, bytes);
        }
        String found = search(bits("TRUE"));
        assertTrue(found.matches("UNDECIDED .* is damaged; --fresh starts again.*"), found);
    }

    /** The clients of cloud storage throw unchecked exceptions. */
    @Tag("full")
    @Test
    void aFailureOfTheFileSystemIsNotTakenForAnErrorInTheModel() throws IOException {
        interrupt();
        FlakyFiles.beforeStates = () -> {
            throw new IllegalStateException("the token has expired");
        };
        String found = search(bits("TRUE"));
        assertTrue(found.matches("UNDECIDED .*cannot write to .*the token has expired.*"), found);
        FlakyFiles.beforeStates = () -> {};
        assertTrue(spark.search(bits("TRUE"), folder, false).note().contains("continued after level 3"));
    }

    @Tag("full")
    @Test
    void theTasksOfASearchEndWithItsTimeLimit() throws Exception {
        ModelChecker task = bits("TRUE");
        CountDownLatch ended = new CountDownLatch(1);
        Thread driver = new Thread(() -> search(task));
        FlakyFiles.beforeStates = () -> {
            driver.interrupt();
            try {
                // Only an interruption ends this wait.
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                ended.countDown();
                throw new IllegalStateException(e);
            }
        };
        driver.start();
        assertTrue(ended.await(50, TimeUnit.SECONDS));
        driver.join();
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x' = x                   | PROPERTY Live | it has a liveness property
            x' = TLCGet("queue")     |               | it uses registers
            x' = Head(<<>>)          |               | an evaluation has failed
            x' = x /\\ PrintT(x)     |               | it prints
            """)
    void whatSparkCannotCheckIsLeftToOneMachine(String next, String configuration, String reason) throws IOException {
        String spec = "VARIABLE x\nInit == x = \"\"\nLive == <>(x = \"\")\nNext == " + next;
        Searched searched = spark.search(task(spec, configuration == null ? "" : configuration, 100), folder, false);
        assertTrue(searched.answer().isEmpty() && searched.note().startsWith(reason), searched.toString());
    }

    /** One may name Java overrides, whose placeholders the executors would evaluate. */
    @Test
    void aModelWithPropertiesIsLeftToOneMachine() throws IOException {
        ModelChecker plain = bits("TRUE");
        TlcOptions tlc = plain.tlc().withProperties(Map.of(ModuleFiles.INDEX_CLASS, "Mine"));
        ModelChecker task = new ModelChecker(plain.model(), List.of(), tlc, plain.options(), plain.printer());
        assertEquals("refused", search(task));
    }

    @Test
    void aLocalSparkListensOnlyOnLoopback() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self/net/tcp")));
        Set<String> own = new HashSet<>();
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            for (Path each : open.filter(Files::exists).toList()) {
                own.add(link(each));
            }
        }
        List<String> addresses = new ArrayList<>();
        for (String table : List.of("tcp", "tcp6")) {
            Path file = Path.of("/proc/self/net", table);
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] fields = line.strip().split("\\s+", -1);
                if (fields[3].equals("0A") && own.contains("socket:[" + fields[9] + "]")) {
                    addresses.add(fields[1]);
                }
            }
        }
        assertFalse(addresses.isEmpty());
        assertTrue(addresses.stream().allMatch(address -> address.contains("0100007F:")), addresses.toString());
    }

    private static String link(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return "closed meanwhile";
        }
    }

    @Test
    void theRestOfABellCurveIsEstimated() {
        List<Long> sizes = LongStream.range(0, 100)
                .mapToObj(level -> (long) (1e6 * Math.exp(-Math.pow(level - 50.0, 2) / 200)))
                .toList();
        double left = sizes.stream().skip(40).mapToLong(size -> size).sum();
        assertEquals(
                left,
                (double) Forecast.statesLeft(sizes.subList(40 - Forecast.LEVELS, 40))
                        .orElseThrow(),
                left / 100);
        assertTrue(Forecast.statesLeft(
                        LongStream.range(0, 9).mapToObj(level -> 1L << level).toList())
                .isEmpty());
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft/forget-vote", "basic-paxos/small"})
    void ourModelsSurviveFailingTasks(String id) {
        Catalog catalog = Catalog.read(Path.of("../../specs"), List.of());
        Model model = catalog.select(List.of(id), Size.SMALL).get(0);
        ModelChecker task = Searches.task(model, catalog.library(), Long.MAX_VALUE);
        FlakyFiles.inTasks = 0.05;
        assertEquals(Searches.onOneMachine(task), search(task));
    }
}
