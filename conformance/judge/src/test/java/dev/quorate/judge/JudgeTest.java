package dev.quorate.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.search.Watchdog;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.RaftFacts.Vote;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Delivery;
import dev.quorate.judge.adapter.Traits.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The judge as its users see it, on a small Raft and on wrong versions of it. */
class JudgeTest {
    @TempDir
    private Path folder;

    /** Answers reads from the leader's state, without asking anybody. */
    private static class TrustingLeader extends SmallRaft {
        TrustingLeader(Host host) {
            super(host);
        }

        @Override
        public Traits traits() {
            return Traits.of(Delivery.DATAGRAMS, Feature.RESTARTS, Feature.READS);
        }

        @Override
        public void read(int id) {
            if (leads && log.get(commit).term() == term) {
                host.answered(id, lastCommand);
            }
        }
    }

    private static final class ForgetfulVoter extends SmallRaft {
        ForgetfulVoter(Host host) {
            super(host);
        }

        @Override
        public void restart() {
            votedFor = 0;
            super.restart();
        }
    }

    /** A judge that neither shrinks nor looks for harm. */
    private Judge quick(Adapter.Factory nodes) {
        return new Judge(nodes).steps(5_000).effort(Duration.ZERO).savingIn(folder);
    }

    /** A judge that examines the first failure. It ends as soon as it has the harm, so the time limit is generous. */
    private Judge thorough(Adapter.Factory nodes) {
        return new Judge(nodes)
                .sizes(3)
                .untilFirstFailure()
                .effort(Duration.ofMinutes(2))
                .savingIn(folder);
    }

    private static List<String> rules(Judgement judgement) {
        return judgement.causes().stream()
                .map(cause -> cause.rule().title())
                .distinct()
                .toList();
    }

    private static void assertMentions(String part, Object text) {
        assertTrue(text.toString().contains(part), text.toString());
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(Delivery.class)
    void aCorrectRaftPassesOnANetworkThatKeepsItsPromises(Delivery delivery) {
        Judgement judgement =
                quick(host -> new Suspicious(host, delivery)).steps(12_000).keepsTheRules();
        assertTrue(judgement.counts().get("leaders") > 20, judgement.toString());
        assertTrue(judgement.counts().get("commands applied") > 20, judgement.toString());
    }

    /** Numbers the messages on each link, and throws if they arrive as the network has promised that they do not. */
    private static final class Suspicious implements Adapter {
        private record Numbered(int number, Object message) {}

        private final Delivery delivery;
        private final SmallRaft raft;
        private final Map<Integer, Integer> sent = new HashMap<>();
        private final Map<Integer, List<Integer>> received = new HashMap<>();
        private Set<Integer> reachable = Set.of();

        Suspicious(Host host, Delivery delivery) {
            this.delivery = delivery;
            raft = new SmallRaft(host) {
                @Override
                Object wrap(int to, Object message) {
                    return new Numbered(sent.merge(to, 1, Integer::sum), message);
                }
            };
        }

        @Override
        public Traits traits() {
            return Traits.of(delivery, Feature.RESTARTS);
        }

        @Override
        public void receive(int from, Object message) {
            Numbered numbered = (Numbered) message;
            List<Integer> before = received.computeIfAbsent(from, link -> new ArrayList<>(List.of(0)));
            int last = before.getLast();
            assertTrue(
                    switch (delivery) {
                        case DATAGRAMS -> true;
                        case CALLS -> !before.contains(numbered.number());
                        case CONNECTIONS -> numbered.number() > last;
                        case VIEWS ->
                            reachable.contains(from)
                                    && (last == 0 ? numbered.number() > 0 : numbered.number() == last + 1);
                    });
            before.add(numbered.number());
            raft.receive(from, numbered.message());
        }

        @Override
        public void view(Set<Integer> nodes) {
            reachable = nodes;
            received.keySet().retainAll(nodes);
        }

        @Override
        public void tick() {
            raft.tick();
        }

        @Override
        public void propose(String command) {
            raft.propose(command);
        }

        @Override
        public void restart() {
            raft.restart();
        }
    }

    @ParameterizedTest
    @CsvSource({"NO_DISK, no node was restarted", "OTHER_QUORUMS, not majorities"})
    void aDesignThatTheRulesDoNotCoverIsUndecided(Traits.Design design, String why) {
        Judgement judgement = quick(host -> new SmallRaft(host) {
                    @Override
                    public Traits traits() {
                        return super.traits().withDesign(design);
                    }
                })
                .search();
        assertEquals(Status.UNDECIDED, judgement.status());
        assertMentions(why, judgement);
    }

    @Test
    @Tag("full")
    void aConsequenceComesAfterItsCause() {
        Judgement judgement = quick(ForgetfulVoter::new).steps(60_000).search();
        assertEquals(List.of("VoteOnDisk", "OneVote"), rules(judgement));
        assertMentions("then      OneVote", judgement);
    }

    @Test
    void aBrokenRuleComesWithAShortScenarioAndItsHarm() {
        Judgement.Cause cause = thorough(TrustingLeader::new).search().causes().get(0);
        assertEquals("ReadQuorum", cause.rule().title());
        assertTrue(cause.example().events() < 15, cause.toString());
        Example harm = cause.harm().orElseThrow();
        assertMentions("is stale", harm.what());

        Replayed again = quick(TrustingLeader::new).replay(harm.file());
        assertEquals(Status.FAILED, again.status());
        assertEquals("FreshReads: " + harm.what(), again.problems().get(1));
        assertEquals(0, again.missing());
    }

    @Test
    @Tag("long")
    void aScenarioPassesOnceTheBugIsFixed() {
        Judgement.Cause cause = thorough(ForgetfulVoter::new)
                .ignoring("VoteOnDisk")
                .search()
                .causes()
                .get(0);
        assertEquals("OneVote", cause.rule().title());
        assertMentions("replicas diverge", cause.harm().orElseThrow().what());
        assertEquals(
                Status.OK,
                quick(SmallRaft::new).replay(cause.harm().get().file()).status());
    }

    @Test
    @Tag("full")
    void theSearchForHarmFindsFigure8() {
        Adapter.Factory counting = host -> new SmallRaft(host) {
            @Override
            boolean mayCommit(int index) {
                return true;
            }
        };
        Judgement.Cause cause = thorough(counting).search().causes().get(0);
        assertEquals("OwnTerm", cause.rule().title());
        assertMentions("replicas diverge", cause.harm().orElseThrow().what());
    }

    @Test
    @Tag("full")
    void aCommonFailureDoesNotHideARareOne() {
        Adapter.Factory both = host -> new TrustingLeader(host) {
            @Override
            public void restart() {
                votedFor = 0;
                super.restart();
            }
        };
        assertEquals(
                Set.of("ReadQuorum", "VoteOnDisk", "OneVote"),
                Set.copyOf(rules(quick(both).sizes(3).steps(150_000).search())));
    }

    @Test
    void aFailureFailsTheTestWithTheReport() {
        AssertionError error = assertThrows(AssertionError.class, quick(TrustingLeader::new)::keepsTheRules);
        assertMentions("ReadQuorum: Before it answers a read", error.getMessage());
        assertMentions(folder.resolve("read-quorum.txt").toString(), error.getMessage());
    }

    @Test
    @Tag("long")
    void harmIsReportedEvenIfItsRuleIsIgnored() {
        Judgement judgement = quick(TrustingLeader::new)
                .ignoring("ReadQuorum")
                .steps(1_000_000)
                .untilFirstFailure()
                .search();
        assertEquals(List.of("FreshReads"), rules(judgement));
    }

    @Tag("long")
    @Test
    void equalSeedsGiveEqualSearches() {
        assertEquals(
                quick(SmallRaft::new).seed(7).search().counts(),
                quick(SmallRaft::new).seed(7).search().counts());
    }

    @Tag("long")
    @Test
    void aRaftThatDoesNothingDoesNotPass() {
        Adapter.Factory idle = host -> new SmallRaft(host) {
            @Override
            public void propose(String command) {}
        };
        assertEquals(List.of("Progress"), rules(quick(idle).search()));
        assertEquals(Status.UNDECIDED, quick(idle).ignoring("Progress").search().status());
    }

    @Test
    @Tag("full")
    void aStormOfMessagesEndsTheRun() throws IOException {
        Adapter.Factory echo = host -> new SmallRaft(host) {
            @Override
            public void receive(int from, Object message) {
                host.nodes().forEach(node -> host.send(node, message, new Summary.Other("Echo")));
            }
        };
        Path file = Files.writeString(folder.resolve("storm.txt"), "judge raft with 7 nodes, 7 voters, seed 1\nheal");
        assertMentions(
                "Progress: without faults, messages multiply",
                quick(echo).replay(file).problems());
    }

    private Replayed replay(Adapter.Factory nodes, String lines) throws IOException {
        return quick(nodes)
                .replay(Files.writeString(
                        folder.resolve("run.txt"), "judge raft with 3 nodes, 3 voters, seed 1\n" + lines));
    }

    /** An adapter that declares everything, and has only the methods that all must have. */
    private record Boaster(Traits traits) implements Adapter {
        Boaster(Delivery delivery) {
            this(Traits.of(delivery, Feature.values()));
        }

        @Override
        public void tick() {}

        @Override
        public void receive(int from, Object message) {}

        @Override
        public void propose(String command) {}
    }

    @ParameterizedTest
    @CsvSource({
        "CALLS, restart n1, restart",
        "CALLS, read n1 r1, read",
        "CALLS, lease-read n1 r1, leaseRead",
        "CALLS, snapshot n1, snapshot",
        "CALLS, transfer n1 n2, transfer",
        "CALLS, add n1 n2, add",
        "CALLS, remove n1 n2, remove",
        "VIEWS, partition n1, view"
    })
    void aMethodThatTheTraitsNeedIsNamed(Delivery delivery, String event, String method) throws IOException {
        assertMentions(
                "the traits of the adapter need a method " + method,
                replay(host -> new Boaster(delivery), event).problems());
    }

    @Test
    void aScenarioWithALeaseMustTickAllClocksTogether() {
        Adapter.Factory nodes = host -> new Boaster(Delivery.CALLS);
        assertMentions(
                "a lease needs clocks that agree",
                assertThrows(BadInputException.class, () -> replay(nodes, "tick n1\nlease-read n1 r1")));
    }

    @Test
    void aRaftThatNeedsEveryNodeFailsInASavedScenario() {
        Adapter.Factory unanimous = host -> new SmallRaft(host) {
            @Override
            boolean isQuorum(long count) {
                return count == host.voters().size();
            }
        };
        Judgement judgement =
                quick(unanimous).sizes(3).steps(50_000).untilFirstFailure().search();
        assertEquals(List.of("Availability"), rules(judgement));
        Example example = judgement.causes().get(0).example();
        assertEquals(
                List.of("Availability: " + example.what()),
                quick(unanimous).replay(example.file()).problems());
    }

    @Test
    @Tag("full")
    void aLeaderMayGoBackByOneEntryWithEachHeartbeat() throws IOException {
        Adapter.Factory slow = host -> new SmallRaft(host) {
            @Override
            void onAppended() {}

            @Override
            void onRefusal(int follower) {
                next.merge(follower, -1, Integer::sum);
            }
        };
        String election = """
                timeout n1
                deliver n1->n2 RequestVote term %1$d, lastLogIndex %2$d, lastLogTerm %3$d
                deliver n2->n1 Vote term %1$d
                """;
        String commands = IntStream.rangeClosed(1, 450)
                .mapToObj(number -> "propose n1 c" + number + "\n")
                .collect(Collectors.joining());
        Replayed replayed = replay(
                slow, election.formatted(1, 0, 0) + commands + "restart n1\n" + election.formatted(2, 450, 1) + "heal");
        assertEquals(List.of(), replayed.problems());
        assertEquals(0, replayed.missing());
    }

    @Test
    void aRaftWithoutHeartbeatsFailsOnlyWhenItIsIdle() throws IOException {
        Adapter.Factory quiet = host -> new SmallRaft(host) {
            @Override
            public void tick() {
                if (!leads) {
                    super.tick();
                }
            }
        };
        assertEquals(Status.OK, replay(quiet, "heal").status());
        assertMentions(
                "Idle: after 400 ticks without faults or clients, new elections",
                replay(quiet, "heal then idle").problems());
    }

    @Test
    void theRaftOfThePaperDoesNotBearADeafNode() throws IOException {
        Adapter.Factory boasting = host -> new SmallRaft(host) {
            @Override
            public Traits traits() {
                return Traits.of(Delivery.DATAGRAMS, Feature.SICK_MINORITY);
            }
        };
        assertEquals(Status.OK, replay(boasting, "heal with n2 down then idle").status());
        assertMentions(
                "Availability: after 400 ticks with {n2} deaf",
                replay(boasting, "heal with n2 deaf").problems());
    }

    @Test
    void aScenarioWithoutAQuorumDecidesNothing() throws IOException {
        assertEquals(
                Status.UNDECIDED, replay(SmallRaft::new, "heal with n1 n2 down").status());
        assertEquals(
                Status.UNDECIDED,
                replay(SmallRaft::new, "heal with n1 n2 down\nheal").status());
    }

    @Test
    void theVerdictSaysHowFarItReaches() {
        String report = quick(SmallRaft::new)
                .seed(7)
                .sizes(3)
                .ignoring("Idle")
                .keepsTheRules()
                .toString();
        assertMentions("; seed 7, datagrams, [3] voters; not tested: replies, reads, leases,", report);
        assertTrue(report.endsWith("idle runs, Idle"), report);
    }

    @Test
    void ignoringARuleThatEndsEveryRunDecidesNothing() {
        Judge judge = quick(host -> new SmallRaft(host) {
            @Override
            public void tick() {
                host.send(host.id(), "leads", new RaftFacts.Heartbeat(1, 0));
                super.tick();
            }

            @Override
            public void receive(int from, Object payload) {
                if (!payload.equals("leads")) {
                    super.receive(from, payload);
                }
            }
        });
        assertEquals(Status.UNDECIDED, judge.ignoring("Elected").search().status());
    }

    @Test
    void aScenarioWhoseMessagesAreAllMissingDecidesNothing() throws IOException {
        Path file = Files.writeString(
                folder.resolve("foreign.txt"), "judge raft with 3 nodes, 3 voters, seed 1\ndeliver n1->n2 Vote term 1");
        assertEquals(Status.UNDECIDED, quick(SmallRaft::new).replay(file).status());
    }

    @Test
    void aFeatureThatNeverWorksLeavesTheVerdictUndecided() {
        Judgement judgement = quick(host -> new SmallRaft(host) {
                    @Override
                    public Traits traits() {
                        return Traits.of(Delivery.DATAGRAMS, Feature.SNAPSHOTS);
                    }

                    @Override
                    public void snapshot() {}
                })
                .search();
        assertEquals(Status.UNDECIDED, judgement.status());
        assertMentions("no snapshots restored", judgement);
    }

    @Test
    void anExceptionIsACrashAndBreaksNoRule() {
        Adapter.Factory throwing = host -> new SmallRaft(host) {
            @Override
            public void restart() {
                assertEquals(0, commit, "cannot restart");
                super.restart();
            }
        };
        Judgement judgement = thorough(throwing).search();
        assertEquals(Status.BAD_INPUT, judgement.status());
        assertEquals(List.of(), judgement.causes());
        Example crash = judgement.crashes().get(0).example();
        assertMentions("cannot restart", crash.what());
        assertTrue(crash.events() < 12, crash.toString());
        assertEquals(Status.BAD_INPUT, quick(throwing).replay(crash.file()).status());
    }

    @Test
    void anAdapterNeedNotStartInASizeThatItDoesNotAllow() {
        Adapter.Factory onlyFive = host -> {
            assertNotEquals(3, host.nodes().size());
            if (host.nodes().size() == 4) {
                host.send(5, "hello", new Summary.Other("hello"));
            }
            return new SmallRaft(host) {
                @Override
                public Traits traits() {
                    return super.traits().withSizes(5);
                }
            };
        };
        assertEquals(Status.OK, quick(onlyFive).search().status());
    }

    @Test
    void aReplayDoesNotReplaceItsOwnFile() throws IOException {
        Adapter.Factory wrong = host -> new SmallRaft(host) {
            @Override
            public void propose(String command) {
                host.send(99, "hello", new Summary.Other("hello"));
            }
        };
        String text = "judge raft with 3 nodes, 3 voters, seed 1\npropose n1 c1\ntimeout n1\n";
        Path file = Files.writeString(folder.resolve("adapter.txt"), text);
        assertThrows(BadInputException.class, () -> quick(wrong).replay(file));
        assertEquals(text, Files.readString(file));
    }

    @Test
    void anyErrorIsACrash() throws IOException {
        Adapter.Factory unfinished = host -> new SmallRaft(host) {
            @Override
            public void propose(String command) {
                // As Kotlin's TODO() does.
                throw new Error("not implemented");
            }
        };
        Replayed replayed = replay(unfinished, "propose n1 c1");
        assertEquals(Status.BAD_INPUT, replayed.status());
        assertMentions("not implemented", replayed.problems());
    }

    @Test
    void aCrashAtTheEndOfARunNamesItsMethod() throws IOException {
        Adapter.Factory leaking = host -> new SmallRaft(host) {
            @Override
            public void close() {
                assertEquals(0, term, "cannot close");
            }
        };
        assertMentions("n1, in \"close\"", replay(leaking, "timeout n1").problems());
    }

    private String refusal(Judge judge) {
        return assertThrows(BadInputException.class, judge::search).getMessage();
    }

    @Test
    void anAdapterThatHangsIsNamedWithItsLine() {
        String message = refusal(quick(host -> new SmallRaft(host) {
                    @Override
                    public void propose(String command) {
                        try {
                            new CountDownLatch(1).await();
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                        }
                    }
                })
                .patience(Duration.ofMillis(500)));
        assertMentions("The adapter hangs", message);
        assertTrue(Files.exists(folder.resolve("adapter.txt")), message);
    }

    @Test
    void anAdapterThatIsNotDeterministicBreaksNoRule() {
        AtomicInteger calls = new AtomicInteger();
        assertMentions("not deterministic", refusal(quick(host -> new SmallRaft(host) {
            @Override
            public void propose(String command) {
                // It would break a rule, but never twice at the same place.
                host.applied(calls.incrementAndGet(), command);
            }
        })));
    }

    @Test
    void aReportThatMakesNoSenseBreaksNoRule() {
        assertMentions("nobody has proposed this command", refusal(quick(host -> new SmallRaft(host) {
            @Override
            public void tick() {
                host.applied(1, "no-op");
            }
        })));
        assertMentions("sent a message to node 0", refusal(quick(host -> new SmallRaft(host) {
            @Override
            public void tick() {
                host.send(0, "", new Vote(1));
            }
        })));
        assertMentions(
                "while the judge was not calling it",
                refusal(quick(host -> new SmallRaft(host.shared(Host.class, () -> host)))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    tick n4          | :2: expected n1 to n3, not "n4"
                    tick n1 0        | :2: expected 1 to 10000
                    jump n1          | :2: event jump: expected one of tick,
                    propose n1       | :2: expected a line such as "propose n1 c2"
                    propose n1 x     | :2: expected c1 to
                    deliver n1 Vote  | :2: expected a link and a message
                    read n1 r1       | :2: the traits of the adapter do not allow this
                    partition n1     | :2: the traits of the adapter do not allow this
                    heal with n1 mute | :2: the traits of the adapter do not allow this
                    heal now         | :2: expected a line such as "heal"
                    """)
    void aWrongLineOfAScenarioIsNamed(String line, String message) throws IOException {
        Path file =
                Files.writeString(folder.resolve("wrong.txt"), "judge raft with 3 nodes, 3 voters, seed 1\n" + line);
        assertMentions(
                message,
                assertThrows(
                                BadInputException.class,
                                () -> quick(SmallRaft::new).replay(file))
                        .getMessage());
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource(Delivery.class)
    void aWholeRunSurvivesBeingWrittenAndRead(Delivery delivery) {
        Traits traits = Traits.of(delivery, Feature.RESTARTS);
        Subject subject = new Subject(host -> new Suspicious(host, delivery), traits, new Watchdog<>(Duration.ZERO));
        for (int seed = 0; seed < 4; seed++) {
            JudgedRun run = Driver.play(subject, seed, Set.of());
            String text = ScenarioText.write(List.of("a\ncomment"), run.scenario(), run.history());
            JudgedRun again = ScenarioText.read("text", text, traits).play(subject);
            assertEquals(text, ScenarioText.write(List.of("a", "comment"), again.scenario(), again.history()));
        }
    }
}
