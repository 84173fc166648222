package dev.quorate.harness.simulation;

import dev.quorate.core.NodeId;
import dev.quorate.histories.History;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Outcome;
import dev.quorate.kv.Operation.Put;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records what the clients see. All runs go into one history. Each run has its own keys and process numbers, because it
 * simulates a new cluster.
 */
public final class HistoryObserver<S, E, M> implements Observer<S, E, M> {
    /** An upper limit for the processes in one run. A client that gives up continues as a new process. */
    private static final long PROCESSES_OF_A_RUN = 1_000_000;

    /** An upper limit for the versions of the store in one run. */
    private static final long VERSIONS_OF_A_RUN = 1L << 48;

    private final History.Builder history;
    private long run;

    /** Creates an observer. Messages refer to the history by this name. */
    public HistoryObserver(String name) {
        history = new History.Builder(name);
    }

    /** The recorded history. */
    public History history() {
        return history.build();
    }

    @Override
    public void started(Map<NodeId, S> initial) {
        run++;
    }

    @Override
    public void invoked(int process, Operation operation) {
        String key = run + "/" + operation.key();
        history.invoke(number(process), function(operation), key, argument(operation));
    }

    @Override
    public void completed(int process, Operation operation, Outcome outcome, long version) {
        if (!outcome.done() && operation instanceof CompareAndSet && !isProposal(operation)) {
            history.fail(number(process));
            return;
        }
        // A compare-and-set that expects no value returns the one that it finds.
        Object returned = operation instanceof Operation.Get || !outcome.done()
                ? outcome.value().map(Long::valueOf)
                : argument(operation);
        if (version == Frontend.Reply.NO_VERSION) {
            history.ok(number(process), returned);
        } else {
            history.ok(number(process), returned, Math.addExact(Math.multiplyExact(run, VERSIONS_OF_A_RUN), version));
        }
    }

    /** The name that a history has for an operation. */
    public static String function(Operation operation) {
        return switch (operation) {
            case Put _ -> "put";
            case Delete _ -> "delete";
            case CompareAndSet _ -> isProposal(operation) ? "propose" : "cas";
            default -> "get";
        };
    }

    /** The argument that a history has for an operation. The values that clients write are numbers. */
    public static Object argument(Operation operation) {
        if (operation instanceof Put put) {
            return Long.valueOf(put.value());
        } else if (operation instanceof CompareAndSet cas) {
            return isProposal(operation)
                    ? Long.valueOf(cas.value())
                    : List.of(cas.expected().map(Long::valueOf), Long.valueOf(cas.value()));
        }
        return Optional.empty();
    }

    /** Whether the operation proposes a value for the decision. */
    private static boolean isProposal(Operation operation) {
        return operation.key().equals(Clients.DECISION);
    }

    @Override
    public void abandoned(int process, Operation operation) {
        history.info(number(process));
    }

    private long number(int process) {
        return run * PROCESSES_OF_A_RUN + process;
    }
}
