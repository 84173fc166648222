package org.jgroups.protocols.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.logging.LogManager;
import org.jgroups.Address;
import org.jgroups.stack.Protocol;
import org.jgroups.util.DefaultThreadFactory;
import org.jgroups.util.ResponseCollector;
import org.jgroups.util.Runner;

/**
 * The protocols RAFT and ELECTION, with threads that run only while the caller waits. The main loop runs in the caller's
 * thread. A round of voting blocks until the responses arrive, so it needs a real one.
 */
final class SteppedNode {
    private static final ExecutorService THREADS =
            Executors.newCachedThreadPool(new DefaultThreadFactory("voting", true));

    static {
        LogManager.getLogManager().reset();
    }

    private static final class Election extends ELECTION {
        void round() {
            runVotingProcess();
        }
    }

    /** Records whether the library wants a thread to run, and starts none. */
    private static final class Switch extends Runner {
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

    private final RAFT raft;
    private final Election election = new Election();
    private final Switch voting = new Switch();
    private final Semaphore resumed = new Semaphore(0);

    /** Completes with true when the round waits for responses, and with false when it is over. */
    private CompletableFuture<Boolean> paused;

    private boolean isWaiting;

    /** Starts the protocols. {@code stack} stands for all that is below and above them. */
    SteppedNode(RAFT raft, Address address, Protocol stack) throws Exception {
        this.raft = raft;
        replace("voting_thread", voting);
        replace("votes", new ResponseCollector<RaftHeader>() {
            @Override
            public boolean waitForAllResponses(long timeout) {
                paused.complete(true);
                resumed.acquireUninterruptibly();
                return hasAllResponses();
            }
        });
        raft.setId(RAFT.RAFT_ID).setAddress(address);
        raft.setUpProtocol(stack).setDownProtocol(election);
        election.setId(ELECTION.ELECTION_ID).setAddress(address);
        election.setUpProtocol(raft).setDownProtocol(stack);
        election.init();
        raft.init();
        // With this interval, the main loop resends at once if its queue is empty, and never blocks.
        raft.resendInterval(0);
        raft.runner = new Switch();
        raft.start();
    }

    private void replace(String name, Object value) throws ReflectiveOperationException {
        // Release 1.0.12 has moved the fields to a superclass.
        boolean isOld = ELECTION.class.getSuperclass() == Protocol.class;
        Field field = (isOld ? ELECTION.class : ELECTION.class.getSuperclass()).getDeclaredField(name);
        field.setAccessible(true);
        field.set(election, value);
    }

    /** The lower protocol, where messages and views arrive. */
    Protocol bottom() {
        return election;
    }

    /** Handles the waiting requests. An idle leader resends what its followers lack. */
    void runMainLoop() {
        try {
            raft.processQueue();
        } catch (IllegalStateException e) {
            // The loop drops the commands of a former leader in this way, and its thread goes on.
            if (!String.valueOf(e.getMessage()).startsWith("I'm not the leader")) {
                throw e;
            }
        }
    }

    /** Lets both threads run until they have to wait. */
    void advance() {
        if (raft.processingQueueSize() > 0) {
            runMainLoop();
        }
        if (election.getVotes().hasAllResponses()) {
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

    /** Ends the current round of voting without a result, and closes the log. */
    void kill() throws IOException {
        election.getVotes().reset();
        timeOut();
        raft.log().close();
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
            election.round();
            paused.complete(false);
        } catch (RuntimeException | Error e) {
            paused.completeExceptionally(e);
        }
    }
}
