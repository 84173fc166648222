package org.jgroups.protocols.raft;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jgroups.stack.Protocol;
import org.jgroups.util.DefaultThreadFactory;
import org.jgroups.util.ResponseCollector;
import org.jgroups.util.Runner;

/**
 * The library's election, with a voting thread that runs only while the caller waits for it. A round of voting blocks
 * until the responses arrive, so it needs a real thread.
 */
final class SteppedElection extends ELECTION {
    private static final ExecutorService THREADS =
            Executors.newCachedThreadPool(new DefaultThreadFactory("voting", true));

    /** Records whether the library wants a thread to run, and starts none. */
    static final class Switch extends Runner {
        private boolean isOn;

        Switch() {
            super("switch", () -> {}, null);
        }

        @Override
        public synchronized Runner start() {
            isOn = true;
            return this;
        }

        @Override
        public synchronized Runner stop() {
            isOn = false;
            return this;
        }

        @Override
        public synchronized boolean isRunning() {
            return isOn;
        }
    }

    private final Switch voting = new Switch();
    private final Semaphore resumed = new Semaphore(0);

    /** Completes with true when the round waits for responses, and with false when it is over. */
    private CompletableFuture<Boolean> paused;

    private boolean isWaiting;

    SteppedElection() throws ReflectiveOperationException {
        replace("voting_thread", voting);
        replace("votes", new ResponseCollector<RaftHeader>() {
            @Override
            public boolean waitForAllResponses(long timeout) {
                paused.complete(true);
                resumed.acquireUninterruptibly();
                return hasAllResponses();
            }
        });
    }

    private void replace(String name, Object value) throws ReflectiveOperationException {
        // Release 1.0.12 has moved the fields to a superclass.
        boolean isOld = ELECTION.class.getSuperclass() == Protocol.class;
        Field field = (isOld ? ELECTION.class : ELECTION.class.getSuperclass()).getDeclaredField(name);
        field.setAccessible(true);
        field.set(this, value);
    }

    /** Lets the voting thread run until it has to wait for responses, or is stopped. */
    void advance() {
        if (getVotes().hasAllResponses()) {
            timeOut();
        }
        while (!isWaiting && voting.isRunning()) {
            await(() -> THREADS.execute(this::round));
        }
    }

    /** Ends the wait for responses, if there is one. */
    void timeOut() {
        if (isWaiting) {
            await(resumed::release);
        }
    }

    /** Ends the current round without a result. */
    void abandon() {
        getVotes().reset();
        timeOut();
    }

    private void await(Runnable wake) {
        paused = new CompletableFuture<>();
        isWaiting = false;
        wake.run();
        try {
            isWaiting = paused.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : e;
        }
    }

    private void round() {
        try {
            runVotingProcess();
            paused.complete(false);
        } catch (RuntimeException | Error e) {
            paused.completeExceptionally(e);
        }
    }
}
