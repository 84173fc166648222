package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.HistoryObserver.argument;
import static dev.quorate.harness.simulation.HistoryObserver.function;

import dev.quorate.histories.History;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Outcome;
import java.util.Set;
import java.util.TreeSet;

/** Records the requests of several clients and the answers to them, to be checked for linearizability. Thread-safe. */
public final class ClientHistory {
    private final History.Builder history = new History.Builder("history.jsonl");
    private final Set<String> keys = new TreeSet<>();
    private long processes;
    private long answered;
    private long unknown;
    private long notDone;

    /**
     * The requests of one client, which waits for each answer before it sends the next request. Record a request before it
     * is sent, and an answer after it has arrived.
     */
    public final class Recorder {
        private long process = newProcess();
        private Operation operation;

        /** The client sends a request. */
        public void sends(Operation next) {
            synchronized (ClientHistory.this) {
                operation = next;
                keys.add(next.key());
                history.invoke(process, function(next), next.key(), argument(next));
            }
        }

        /** The request was answered. */
        public void answered(Outcome outcome) {
            synchronized (ClientHistory.this) {
                answered++;
                if (operation instanceof Get) {
                    history.ok(process, outcome.value().map(Long::valueOf));
                } else if (operation instanceof CompareAndSet && !outcome.done()) {
                    history.ok(process, false);
                } else {
                    // Deleting a key that does not exist changes nothing, like any other deletion of it would.
                    history.ok(process, argument(operation));
                }
            }
        }

        /** The request had no effect, and never will. */
        public void notDone() {
            synchronized (ClientHistory.this) {
                notDone++;
                history.fail(process);
            }
        }

        /** Nobody knows whether the request has had an effect, or will have one. */
        public void unknown() {
            synchronized (ClientHistory.this) {
                unknown++;
                history.info(process);
                // A history requires a new process after an unknown outcome.
                process = newProcess();
            }
        }
    }

    /** Something happened to the cluster, such as {@code kill} to {@code server 1}. */
    public synchronized void fault(String what, String where) {
        history.fault(what, where);
    }

    private synchronized long newProcess() {
        return processes++;
    }

    /** All keys that were used. */
    public synchronized Set<String> keys() {
        return new TreeSet<>(keys);
    }

    /** The number of answered requests. */
    public synchronized long answered() {
        return answered;
    }

    /** The number of requests with an unknown outcome. */
    public synchronized long unknown() {
        return unknown;
    }

    /** The number of requests that certainly had no effect. */
    public synchronized long notDone() {
        return notDone;
    }

    /** Everything that was recorded so far. */
    public synchronized History build() {
        return history.build();
    }
}
