package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Code that does less than its spec, random steps, and the end of an instance. */
@Tag("long")
@SuppressWarnings({"unused", "SameNameButDifferent"}) // The check looks for these methods and records by name.
class ModesTest {
    @TempDir
    private Path folder;

    /** Two editors change a text. The second to save must not overwrite the first. */
    private static final String EDITORS = """
            VARIABLES open, draft, stale, text
            Init == open = {} /\\ draft = {} /\\ stale = {} /\\ text = 0
            Open(e) == e \\notin open /\\ open' = open \\cup {e} /\\ UNCHANGED <<draft, stale, text>>
            Edit(e) == draft' = draft \\cup {e} /\\ UNCHANGED <<open, stale, text>>
            Save(e) == /\\ e \\notin draft \\cap stale
                       /\\ open' = open \\ {e} /\\ draft' = draft \\ {e}
                       /\\ stale' = IF e \\in draft THEN open' ELSE stale \\ {e}
                       /\\ text' = IF e \\in draft THEN 1 - text ELSE text
            Next == (\\E e \\in 1..2 : Open(e)) \\/ \\E e \\in open : Edit(e) \\/ Save(e)
            """;

    static class Editors {
        record State(Set<Integer> open, int text) {}

        static final class Session {
            boolean hasDraft;
            boolean isStale;
        }

        final Map<Integer, Session> sessions = new HashMap<>();
        int text;

        void open(int e) {
            sessions.putIfAbsent(e, new Session());
        }

        void edit(int e) {
            sessions.get(e).hasDraft = true;
        }

        void save(int e) {
            Session session = sessions.get(e);
            if (!session.hasDraft) {
                sessions.remove(e);
            } else if (!session.isStale) {
                sessions.remove(e);
                text = 1 - text;
                announce();
            }
        }

        void announce() {
            sessions.values().forEach(other -> other.isStale = true);
        }

        State state() {
            return new State(sessions.keySet(), text);
        }
    }

    /** Tells nobody if the text becomes 0. */
    static final class Overwriting extends Editors {
        @Override
        void announce() {
            if (text != 0) {
                super.announce();
            }
        }
    }

    /** Does less: the second editor may only read. */
    static final class OneWriter extends Editors {
        @Override
        void edit(int e) {
            sessions.get(e).hasDraft = e == 1;
        }
    }

    @Test
    void codeThatDoesLessIsARefinement() {
        Spec spec = spec(folder, EDITORS);
        assertHas(
                "it refuses Edit(2) (step 2, whose effect state() does not show)"
                        + " If it may do so, test it with asRefinement()",
                failure(spec, OneWriter::new));
        assertHas("OneWriter refines Small.tla", spec.asRefinement().isFollowedBy(OneWriter::new));
        spec.asRefinement().underRandomSteps(1).isFollowedBy(OneWriter::new);
    }

    /** The second save would be right if the edit before it had been refused. */
    @Test
    void aRefusalThatDidNotHappenExcusesNothing() {
        Spec spec = spec(folder, EDITORS).asRefinement();
        assertHas("does not refine Small.tla: save", failure(spec, Overwriting::new));
        assertHas("does not refine Small.tla: save", failure(spec.underRandomSteps(1), Overwriting::new));
    }

    @Test
    void anActionThatIsNeverCarriedOutFails() {
        class NeverSaving extends Editors {
            @Override
            void save(int e) {}
        }
        Spec spec = spec(folder, EDITORS);
        assertHas("was never seen to carry out Save", failure(spec.asRefinement(), NeverSaving::new));
        assertHas(
                "was never seen to carry out Save", failure(spec.asRefinement().underRandomSteps(1), NeverSaving::new));
        assertHas("never carried out: Save", spec.asRefinement("Save").isFollowedBy(NeverSaving::new));
    }

    /** After Connect, and also after a further Disconnect, the spec may be open or closed. */
    @ParameterizedTest
    @ValueSource(strings = {"Connect \\/ Disconnect \\/ Send", "Send \\/ Disconnect \\/ Connect"})
    void aRefinementReachesWhatAHiddenVariableGuards(String next) {
        class Connection {
            record State(int sent) {}

            boolean open;
            int sent;

            void connect() {
                open = true;
            }

            void disconnect() {
                open = false;
            }

            void send() {
                sent += open && sent < 3 ? 1 : 0;
            }

            State state() {
                return new State(sent);
            }
        }
        Spec spec = spec(folder, """
                VARIABLES open, sent
                Init == open = FALSE /\\ sent = 0
                Connect == ~open /\\ open' = TRUE /\\ sent' = sent
                Disconnect == open /\\ open' = FALSE /\\ sent' = sent
                Send == open /\\ sent < 3 /\\ sent' = sent + 1 /\\ open' = open
                Next == %s
                """.formatted(next));
        assertEquals(8, spec.asRefinement().isFollowedBy(Connection::new).states());
    }

    @Test
    void aRefusalThatChangesTheStateComesWithItsException() {
        class Late {
            record State(int x) {}

            private int x;

            void set() {
                x = 1;
                throw new IllegalStateException("the disk is full");
            }

            State state() {
                return new State(x);
            }
        }
        Spec spec = spec(folder, "VARIABLE x\nInit == x = 0\nSet == x' = 1\nNext == Set\n")
                .asRefinement();
        ConformanceError error = assertThrows(ConformanceError.class, () -> spec.isFollowedBy(Late::new));
        assertHas(
                "set throws java.lang.IllegalStateException, but changes",
                error.getMessage().replaceAll("\\s+", " "));
        assertEquals("the disk is full", error.getCause().getMessage());
    }

    /** A lone {@code Save(1)} would also fail, with a NullPointerException. */
    @Test
    void randomStepsShrinkToTheSameFailure() {
        String story = failure(spec(folder, EDITORS).underRandomSteps(1), Overwriting::new);
        assertHas("save changes the state, but the spec does not enable it here", story);
        assertFalse(story.contains("asRefinement"), story);
    }

    @Test
    void withoutASeedAFailureNamesTheOneThatRepeatsIt() {
        class NeverClosing extends Editors {
            @Override
            void save(int e) {}
        }
        assertHas(".underRandomSteps(", failure(spec(folder, EDITORS).underRandomSteps(), NeverClosing::new));
    }

    static final class Wheel {
        record State(int x) {}

        private int x;

        Wheel(State first) {
            x = first.x();
        }

        void rest() {}

        void fall() {
            x = x > 999 ? 0 : x;
        }

        State state() {
            return new State(x);
        }
    }

    @Test
    void randomStepsBeginInEachInitialStateAndSayWhatTheyMissed() {
        Spec spec = spec(folder, """
                VARIABLE x
                Init == x \\in 1..256
                Rest == UNCHANGED x
                Fall == x > 999 /\\ x' = 0
                Next == Rest \\/ Fall
                """);
        Report report = spec.underRandomSteps(12).isFollowedBy(Wheel::new);
        assertHas("began in 256 of 256 initial states", report);
        assertHas("never carried out: Fall", report);
    }

    @Test
    void everyInstanceIsClosed() {
        AtomicInteger open = new AtomicInteger();
        class Closing extends Editors implements AutoCloseable {
            private final Runnable whenSaved;

            Closing(Runnable whenSaved) {
                this.whenSaved = whenSaved;
                open.incrementAndGet();
            }

            @Override
            void announce() {
                super.announce();
                whenSaved.run();
            }

            @Override
            public void close() {
                open.decrementAndGet();
            }
        }
        Spec spec = spec(folder, EDITORS);
        spec.isFollowedBy(() -> new Closing(() -> {}));
        Runnable throwing = () -> {
            throw new IllegalStateException("full");
        };
        failure(spec, () -> new Closing(throwing));
        failure(spec.underRandomSteps(1), () -> new Closing(throwing));
        Semaphore never = new Semaphore(0);
        failure(spec.timeLimit(Duration.ofMillis(500)), () -> new Closing(never::acquireUninterruptibly));
        assertEquals(0, open.get());
        never.release();
    }
}
