package dev.quorate.server.admin;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Response.Cause;
import dev.quorate.server.grpc.CallException;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.net.Tls;
import dev.quorate.server.wire.Decoder.MalformedException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Sends operators' requests to the servers of a cluster. Thread-safe. */
public final class AdminClient implements MemberChanges.Cluster, AutoCloseable {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);
    private static final long PAUSE_MILLIS = 20;

    /** After the first server has told the id of its cluster, the others have this long. */
    private static final long SURVEY_MILLIS = 2_000;

    private final List<InetSocketAddress> servers;
    private final Connector connector;
    private final Duration timeout;

    /** The id of the cluster at each address that has answered. */
    private final Map<String, Long> clusterIds = new ConcurrentSkipListMap<>();

    private final AtomicBoolean hasSurveyed = new AtomicBoolean();

    private AdminClient(List<InetSocketAddress> servers, Connector connector, Duration timeout) {
        this.servers = servers;
        this.connector = connector;
        this.timeout = timeout;
    }

    /**
     * Creates a client for the cluster with this name.
     *
     * @param servers the addresses of some servers. One that is up is enough
     * @param timeout how long to look for a server that can answer
     * @throws IOException if a TLS file cannot be used; the message says which and why
     */
    public static AdminClient open(List<InetSocketAddress> servers, String cluster, Optional<Tls> tls, Duration timeout)
            throws IOException {
        return open(servers, cluster, tls, Map.of(), timeout);
    }

    /** Creates a client that says who it is, by the header {@link Connector#SUPERUSER} or {@link Connector#PROOF}. */
    public static AdminClient open(
            List<InetSocketAddress> servers,
            String cluster,
            Optional<Tls> tls,
            Map<String, String> headers,
            Duration timeout)
            throws IOException {
        Map<String, String> all = new HashMap<>(headers);
        all.put(Connector.CLUSTER, cluster);
        return new AdminClient(List.copyOf(servers), new Connector(all, tls), timeout);
    }

    /** Asks one server for its status. Fails if it does not answer in time. */
    public CompletableFuture<Response.ServerStatus> status(InetSocketAddress server) {
        return send(server, new Request.Status(), timeout.compareTo(ATTEMPT_TIMEOUT) > 0 ? timeout : ATTEMPT_TIMEOUT)
                .thenApply(Response.ServerStatus.class::cast);
    }

    /** Says why a request has failed, given the exception in which its future has wrapped the cause. */
    public static String reason(Throwable wrapper) {
        Throwable cause = requireNonNull(wrapper.getCause());
        return requireNonNullElse(cause.getMessage(), cause.toString());
    }

    @Override
    public Response.Members members() {
        return ask(new Request.Members(), Response.Members.class);
    }

    @Override
    public void change(NodeId member, Request.MemberStep step) {
        ask(new Request.ChangeMember(member, step), Response.Begun.class);
    }

    /** Founds the cluster whose servers show this code. Returns when all of them have joined it. */
    public void found(String code) {
        ask(new Request.Found(code), Response.Begun.class);
    }

    /**
     * Lets a server found a cluster, whatever its code is. Only for a program that runs all servers itself, and so knows
     * that there are no others.
     *
     * @return whether the server belongs to a cluster; until then, repeat the call
     */
    public boolean foundIfNew(InetSocketAddress server) {
        try {
            if (send(server, new Request.Found(""), ATTEMPT_TIMEOUT).join() instanceof Response.OtherCode other) {
                send(server, new Request.Found(other.code()), ATTEMPT_TIMEOUT).join();
            }
            return status(server).join().joined();
        } catch (CompletionException notUpYet) {
            return false;
        }
    }

    /** Asks the leader to transfer the leadership to another server. Returns when the transfer has started. */
    public void transfer(NodeId to) {
        ask(new Request.Transfer(to), Response.Begun.class);
    }

    /**
     * Writes a backup of the cluster.
     *
     * @throws NoAnswerException if no server can begin one in time, or that server fails meanwhile
     */
    public void backup(OutputStream out) throws IOException {
        Answered<Response.BackupBegun> begun = find(new Request.BeginBackup(), Response.BackupBegun.class);
        while (true) {
            String piece = piece(begun.server(), begun.response().number());
            if (piece.isEmpty()) {
                return;
            }
            out.write(piece.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** Waits so that Ctrl-C can interrupt it. */
    private String piece(InetSocketAddress server, long backup) throws InterruptedIOException {
        String why;
        try {
            Response response =
                    send(server, new Request.ContinueBackup(backup), timeout).get();
            if (response instanceof Response.BackupPiece piece) {
                return piece.bytes();
            }
            why = response instanceof Response.Refused refused ? refused.why() : "unexpected answer";
        } catch (ExecutionException e) {
            why = reason(e);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted");
        }
        throw new NoAnswerException(
                "the backup from " + Addresses.text(server) + " broke off: " + why + "; save it again");
    }

    private record Answered<R>(InetSocketAddress server, R response) {}

    private <R extends Response> R ask(Request request, Class<R> expected) {
        return find(request, expected).response();
    }

    /**
     * Asks the servers one after the other, until one can answer. The same request may reach several of them.
     *
     * @throws IllegalArgumentException if the request is refused, and it is of no use to repeat it
     * @throws NoAnswerException if no server can answer in time
     */
    private <R extends Response> Answered<R> find(Request request, Class<R> expected) {
        survey();
        long end = System.nanoTime() + timeout.toNanos();
        Deque<InetSocketAddress> next = new ArrayDeque<>(servers);
        String why = "";
        boolean mayHaveArrived = false;
        for (long left = timeout.toNanos(); left > 0; left = end - System.nanoTime()) {
            InetSocketAddress server = next.remove();
            next.add(server);
            try {
                Response response = send(server, request, Duration.ofNanos(Math.min(left, ATTEMPT_TIMEOUT.toNanos())))
                        .join();
                requireOneCluster();
                if (expected.isInstance(response)) {
                    return new Answered<>(server, expected.cast(response));
                } else if (response instanceof Response.Refused refused && refused.cause() == Cause.INVALID) {
                    throw mayHaveArrived && request instanceof Request.ChangeMember
                            ? MemberChanges.partlyDone(refused.why())
                            : new IllegalArgumentException(refused.why());
                } else if (response instanceof Response.OtherCode) {
                    throw new IllegalArgumentException(
                            "this code belongs to other data folders, so nothing was founded; see `quorate admin status`");
                } else if (response instanceof Response.NotLeader other
                        && other.leader().isPresent()) {
                    InetSocketAddress leader =
                            Addresses.parse(other.leader().get().address());
                    next.remove(leader);
                    next.addFirst(leader);
                    // The leader's own answer says more.
                    why = why.isEmpty() ? "another server leads" : why;
                } else {
                    why = response instanceof Response.Refused refused
                            ? refused.why()
                            : "it knows no leader; a majority of the servers must run";
                }
            } catch (CompletionException e) {
                mayHaveArrived |=
                        e.getCause() instanceof CallException call && call.outcome() == CallException.Outcome.UNKNOWN;
                // The last attempt may have had almost no time. An earlier answer says more.
                why = why.isEmpty() || System.nanoTime() - end < 0 ? reason(e) : why;
            }
            pause(PAUSE_MILLIS);
        }
        throw new NoAnswerException("no answer within " + timeout.toSeconds() + " s; the last server: " + why);
    }

    /** Asks all servers for their cluster, before the first request that one of them may carry out. */
    private void survey() {
        if (!hasSurveyed.getAndSet(true)) {
            List<CompletableFuture<Response.ServerStatus>> asked =
                    servers.stream().map(this::status).toList();
            CompletableFuture<?> all = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                    .exceptionally(_ -> null);
            for (var one : asked) {
                var _ = one.thenRun(() -> {
                    var _ = all.completeOnTimeout(null, SURVEY_MILLIS, TimeUnit.MILLISECONDS);
                });
            }
            all.join();
        }
        requireOneCluster();
    }

    /**
     * Checks the ids in all answers so far.
     *
     * @throws IllegalArgumentException if two differ
     */
    public void requireOneCluster() {
        Map<Long, List<String>> byId = new LinkedHashMap<>();
        clusterIds.forEach((address, id) ->
                byId.computeIfAbsent(id, _ -> new ArrayList<>()).add(address));
        if (byId.size() > 1) {
            throw new IllegalArgumentException("these servers belong to different clusters: "
                    + byId.entrySet().stream()
                            .map(cluster -> "cluster %x at %s"
                                    .formatted(cluster.getKey(), String.join(", ", cluster.getValue())))
                            .collect(Collectors.joining("; "))
                    + ". Correct --cluster or QUORATE_CLUSTER");
        }
        byId.keySet().forEach(connector::expect);
    }

    @Override
    public void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private CompletableFuture<Response> send(InetSocketAddress server, Request request, Duration attemptTimeout) {
        return connector.ask(server, Wire.write(request), attemptTimeout).thenApply(payload -> {
            try {
                Wire.Answer answer = Wire.answer(payload);
                answer.clusterId().ifPresent(id -> clusterIds.put(Addresses.text(server), id));
                return answer.response();
            } catch (MalformedException e) {
                throw new CompletionException(new IOException("malformed answer: " + e.getMessage(), e));
            }
        });
    }

    /** Closes all connections. */
    @Override
    public void close() {
        connector.close();
    }
}
