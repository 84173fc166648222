package dev.quorate.conformance.server.zookeeper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.Create2Response;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.SetDataResponse;

/**
 * A server with some clients. Describes what the clients see in a form that does not depend on the server: numbers of
 * sessions and transactions are replaced by the client or request that they belong to, and times are left out.
 */
final class Deployment implements AutoCloseable {
    private final String server;
    private final List<RecordingClient> clients = new ArrayList<>();
    private final Map<Long, String> sessions = new HashMap<>(Map.of(0L, "none"));
    private final Map<Long, String> transactions = new HashMap<>(Map.of(0L, "start", -1L, "unknown"));
    private int requests;

    /** A request of a client. The result is a string, a {@link Stat}, or a list of such. */
    interface Request {
        Object send(RecordingClient client) throws KeeperException, InterruptedException, IOException;
    }

    Deployment(String server, int clients) throws IOException, InterruptedException {
        this.server = server;
        for (int i = 0; i < clients; i++) {
            this.clients.add(null);
            open(i);
        }
    }

    private void open(int client) throws IOException, InterruptedException {
        RecordingClient opened = new RecordingClient(server);
        clients.set(client, opened);
        opened.events();
        sessions.put(opened.zookeeper.getSessionId(), "client " + client + " since request " + requests);
        transactions.put(opened.zookeeper.testableLastZxid(), "session " + requests);
    }

    /**
     * Closes a client's session and opens a new one. Returns what all clients have seen, sorted: ZooKeeper deletes the
     * ephemeral znodes in any order.
     */
    String reopen(int client) throws IOException, InterruptedException {
        requests++;
        clients.get(client).close();
        transactions.put(clients.get(client).zookeeper.testableLastZxid(), "request " + requests);
        open(client);
        return events().lines().sorted().collect(Collectors.joining("\n"));
    }

    /** Executes a request. Returns what all clients have seen. */
    String execute(int client, Request request) throws IOException, InterruptedException {
        requests++;
        Object answer;
        try {
            answer = request.send(clients.get(client));
        } catch (KeeperException e) {
            answer = e.getResults() == null ? e.code() : List.of(e.code(), e.getResults());
        }
        transactions.putIfAbsent(clients.get(client).zookeeper.testableLastZxid(), "request " + requests);
        return describe(answer) + events();
    }

    private String events() throws InterruptedException {
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < clients.size(); i++) {
            for (WatchedEvent event : clients.get(i).events()) {
                all.append("\n    client ").append(i).append(": ").append(event.getType());
                all.append(' ').append(event.getPath()).append(" by ").append(transaction(event.getZxid()));
            }
        }
        return all.toString();
    }

    private String transaction(long zxid) {
        return transactions.getOrDefault(zxid, "an unknown transaction");
    }

    private String describe(Object answer) {
        return switch (answer) {
            case Stat stat ->
                "created by " + transaction(stat.getCzxid())
                        + ", changed by " + transaction(stat.getMzxid())
                        + ", children changed by " + transaction(stat.getPzxid())
                        + ", versions " + stat.getVersion() + " " + stat.getCversion() + " " + stat.getAversion()
                        + ", owner " + sessions.getOrDefault(stat.getEphemeralOwner(), "" + stat.getEphemeralOwner())
                        + ", " + stat.getDataLength() + " bytes, " + stat.getNumChildren() + " children";
            case byte[] data -> '"' + new String(data, StandardCharsets.ISO_8859_1) + '"';
            case Collection<?> several ->
                several.stream().map(this::describe).collect(Collectors.joining("; ", "[", "]"));
            case MultiResponse multi -> describe(multi.getResultList());
            case Create2Response created -> describe(List.of(created.getPath(), created.getStat()));
            case SetDataResponse set -> describe(set.getStat());
            case GetDataResponse get -> describe(Arrays.asList(get.getData(), get.getStat()));
            case GetACLResponse get -> describe(List.of(get.getAcl(), get.getStat()));
            case GetChildrenResponse get -> describe(new TreeSet<>(get.getChildren()));
            case OpResult.CreateResult created -> "created " + created.getPath() + " " + describe(created.getStat());
            case OpResult.SetDataResult set -> "set " + describe(set.getStat());
            case OpResult.GetDataResult get -> describe(get.getData()) + " " + describe(get.getStat());
            case OpResult.GetChildrenResult get -> describe(new TreeSet<>(get.getChildren()));
            case OpResult.ErrorResult error -> "error " + error.getErr();
            case OpResult other -> "done " + other.getType();
            case null, default -> String.valueOf(answer).strip();
        };
    }

    @Override
    public void close() {
        for (RecordingClient client : clients) {
            client.close();
        }
    }
}
