package dev.quorate.server.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.server.net.Addresses;
import dev.quorate.server.service.ServerView;
import dev.quorate.server.service.ServerView.Member;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Reads;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps the addresses of the servers in the znode {@code /zookeeper/config}. Some clients read it and connect to the
 * servers that they find there. Each server adds its own line, and removes those of servers that are no longer members:
 *
 * <pre>
 *     server.1=10.0.0.1:7101:0:participant;10.0.0.1:2181
 *     version=1f
 * </pre>
 */
final class ServerAddresses {
    static final String PATH = "/zookeeper/config";
    static final String VERSION = "version=";
    static final String OBSERVER = ":observer";
    private static final String KEY = "server.";

    /** If a transaction has no answer after this time, it may be lost. */
    private static final long RETRY_NANOS = 5_000_000_000L;

    private final ServerView server;
    private final InetSocketAddress clients;
    private final FrontEnd frontEnd;
    private long nextTry;

    /** @param clients the address that this server listens on for clients */
    ServerAddresses(ServerView server, InetSocketAddress clients, FrontEnd frontEnd) {
        this.server = server;
        this.clients = clients;
        this.frontEnd = frontEnd;
        nextTry = frontEnd.host().nanos();
    }

    /** Corrects the znode if necessary. Clients are admitted when it has been correct once. */
    void publish() {
        Optional<State> state = frontEnd.state();
        if (state.isEmpty() || nextTry - frontEnd.host().nanos() > 0) {
            return;
        }
        Map<String, String> known = read(state.get());
        Map<String, String> correct = correct(known);
        if (correct.equals(known)) {
            frontEnd.admitClients();
            return;
        }
        StringBuilder text = new StringBuilder();
        correct.forEach((id, line) ->
                text.append(KEY).append(id).append('=').append(line).append('\n'));
        text.append(VERSION).append(Long.toHexString(state.get().zxid()));
        nextTry = frontEnd.host().nanos() + RETRY_NANOS;
        frontEnd.submit(
                new Transaction.SetConfiguration(
                        text.toString(), frontEnd.host().millis().getAsLong()),
                answer -> {
                    nextTry = frontEnd.host().nanos();
                    frontEnd.admitClients();
                });
    }

    private Map<String, String> correct(Map<String, String> known) {
        Map<String, String> correct = new TreeMap<>();
        for (Member member : server.members()) {
            String number = number(member.name());
            if (member.name().equals(server.id())) {
                correct.put(number, line(member));
            } else if (known.containsKey(number)) {
                correct.put(number, known.get(number));
            }
        }
        return correct;
    }

    /** ZooKeeper's parser accepts only numbers as ids. A hash stands for any other id. */
    static String number(String id) {
        return id.matches("0|[1-9][0-9]{0,17}")
                ? id
                : String.valueOf(UUID.nameUUIDFromBytes(id.getBytes(UTF_8)).getMostSignificantBits() >>> 1);
    }

    /** ZooKeeper's parser demands a second port, for elections, that differs from the first. We have none, so it is 0. */
    private String line(Member member) {
        String host = (clients.getAddress().isAnyLocalAddress() ? Addresses.parse(member.address()) : clients)
                .getHostString();
        return member.address() + ":0" + (member.isLearner() ? OBSERVER : ":participant") + ";"
                + Addresses.text(InetSocketAddress.createUnresolved(host, clients.getPort()));
    }

    /** The lines in the znode, by the number of the server. The superuser may have written anything there. */
    static Map<String, String> read(State state) {
        Map<String, String> lines = new TreeMap<>();
        lines(state).filter(line -> line.startsWith(KEY) && line.contains("=")).forEach(line -> {
            int end = line.indexOf('=');
            lines.put(line.substring(KEY.length(), end), line.substring(end + 1));
        });
        return lines;
    }

    private static Stream<String> lines(State state) {
        return Reads.getData(state, PATH, List.of(Authentication.SUPERUSER)) instanceof Answer.Data data
                ? data.data().stream().flatMap(String::lines)
                : Stream.empty();
    }

    /** The version that the znode shows. */
    static long version(State state) {
        return lines(state)
                .filter(line -> line.matches(VERSION + "[0-9a-f]{1,15}"))
                .mapToLong(line -> Long.parseLong(line.substring(VERSION.length()), 16))
                .findFirst()
                .orElse(0);
    }
}
