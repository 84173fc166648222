package dev.quorate.harness.simulation;

import static dev.quorate.harness.simulation.Profile.Setting.CLIENTS;
import static dev.quorate.harness.simulation.Profile.Setting.CLIENT_TIMEOUT;
import static dev.quorate.harness.simulation.Profile.Setting.GIVE_UP;
import static dev.quorate.harness.simulation.Profile.Setting.THINK;

import dev.quorate.harness.binding.ClientService;
import dev.quorate.kv.Answer;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Answer.Registered;
import dev.quorate.kv.Entry;
import dev.quorate.kv.Entry.Register;
import dev.quorate.kv.Entry.Request;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Put;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The clients of a simulated cluster.
 *
 * <p>Each client sends one request at a time. If the node refuses or does not answer, the client sends the same request
 * to another node. Sometimes it gives up. Clients of a replicated store first open a session, and open a new one after
 * it has expired. A write to a register is sent only once, because a second copy might take effect again. When the
 * faults stop, clients only wait for the answers that are still missing.
 */
final class Clients {
    /** The key of the value in a protocol that decides only one. */
    static final String DECISION = "decision";

    private static final String[] KEYS = {"x", "y", "z"};
    private static final long BACK_OFF_MICROS = 10_000;

    private final Environment environment;
    private final SplittableRandom random;
    private final SimulatedLinks<?> links;
    private final Observer<?, ?, ?> observer;
    private final Frontend<?, ?> frontend;
    private final int nodes;
    private final boolean asksAll;
    private final ClientService<?, ?> service;
    private final List<Client> clients = new ArrayList<>();
    private final Map<String, String> lastWritten = new HashMap<>();
    private long values;

    private static final class Client {
        private final int number;
        private int process;

        /** How often the client has asked for a session. */
        private int registrations;

        /** The client's session; 0 if it has none. */
        private long session;

        private long sequence;
        private int attempts;
        private int guess;

        /** The latest version of the store that the client has seen. */
        private long seen;

        private Optional<Entry> pending = Optional.empty();

        Client(int number) {
            this.number = number;
            process = number;
        }

        boolean waitsFor(Entry entry) {
            return pending.isPresent() && pending.get().equals(entry);
        }
    }

    /**
     * Clients that have not sent any requests yet.
     *
     * @param frontend receives their requests
     * @param nodes the number of nodes
     * @param service the service that they use
     */
    Clients(
            Frontend<?, ?> frontend,
            int nodes,
            ClientService<?, ?> service,
            Environment environment,
            SplittableRandom random,
            SimulatedLinks<?> links,
            Observer<?, ?, ?> observer) {
        this.frontend = frontend;
        this.nodes = nodes;
        this.environment = environment;
        this.random = random;
        this.links = links;
        this.observer = observer;
        asksAll = service instanceof ClientService.Decision<?, ?> decision && decision.asksAll();
        this.service = service;
        for (int i = 0; i < (int) environment.profile().get(CLIENTS); i++) {
            Client client = new Client(i);
            clients.add(client);
            if (!(service instanceof ClientService.Log)) {
                // These services have no sessions. Clients only need different numbers.
                client.session = i + 1L;
            }
            // If any node can answer, spread the clients over the nodes. Otherwise they soon find the leader.
            client.guess = service instanceof ClientService.Register ? i % nodes : 0;
        }
    }

    void start() {
        clients.forEach(this::think);
    }

    /** The requests without an answer. */
    List<Entry> pending() {
        return clients.stream().flatMap(client -> client.pending.stream()).toList();
    }

    private void think(Client client) {
        environment.agenda.in(environment.exponential(THINK, random), () -> {
            if (!environment.isCalm()) {
                invoke(client);
            }
        });
    }

    private void invoke(Client client) {
        if (client.session == 0) {
            client.sequence = 0;
            send(client, new Register("c" + client.number + "." + ++client.registrations));
            return;
        }
        Operation operation = next();
        environment.statistics.count("requests");
        observer.invoked(client.process, operation);
        send(client, new Request(client.session, ++client.sequence, operation));
    }

    private void send(Client client, Entry entry) {
        client.pending = Optional.of(entry);
        ask(client, entry, client.guess);
    }

    private Operation next() {
        if (service instanceof ClientService.Decision) {
            return new CompareAndSet(DECISION, Optional.empty(), newValue());
        }
        if (service instanceof ClientService.Register) {
            return random.nextBoolean() ? new Put("register", newValue()) : new Get("register");
        }
        String key = KEYS[random.nextInt(KEYS.length)];
        double dice = random.nextDouble();
        if (dice >= 0.55) {
            return new Get(key);
        } else if (dice < 0.03) {
            return new Delete(key);
        }
        String value = newValue();
        if (dice < 0.05) {
            return new CompareAndSet(key, Optional.empty(), value);
        }
        String last = lastWritten.put(key, value);
        return dice < 0.2 && last != null ? new CompareAndSet(key, Optional.of(last), value) : new Put(key, value);
    }

    private String newValue() {
        return Long.toString(++values);
    }

    private void ask(Client client, Entry entry, int node) {
        int attempt = ++client.attempts;
        if (!links.isLost()) {
            environment.agenda.in(links.delay(node), () -> arrive(client, entry, node, attempt));
        }
        for (int other = 0; asksAll && other < nodes; other++) {
            if (other != node && !links.isLost()) {
                int one = other;
                environment.agenda.in(links.delay(one), () -> asks(client, entry, one));
            }
        }
        environment.agenda.in(environment.profile().micros(CLIENT_TIMEOUT), () -> {
            if (client.waitsFor(entry) && client.attempts == attempt) {
                timeOut(client, entry);
            }
        });
    }

    private void timeOut(Client client, Entry entry) {
        if (entry instanceof Request request
                && (sendsOnce(request.operation()) || (!environment.isCalm() && environment.chance(GIVE_UP, random)))) {
            abandon(client, request.operation());
        } else {
            environment.statistics.count("requests retried");
            ask(client, entry, random.nextInt(nodes));
        }
    }

    private boolean sendsOnce(Operation operation) {
        return service instanceof ClientService.Register && operation instanceof Put;
    }

    private void abandon(Client client, Operation operation) {
        environment.statistics.count("requests abandoned");
        observer.abandoned(client.process, operation);
        client.pending = Optional.empty();
        client.process += clients.size();
        client.seen = 0;
        think(client);
    }

    private void arrive(Client client, Entry entry, int node, int attempt) {
        if (!asks(client, entry, node)) {
            environment.agenda.in(links.delay(node) + BACK_OFF_MICROS, () -> {
                if (client.waitsFor(entry) && client.attempts == attempt) {
                    ask(client, entry, random.nextInt(nodes));
                }
            });
        }
    }

    private boolean asks(Client client, Entry entry, int node) {
        return frontend.takes(
                node, entry, client.seen, (answer, version) -> reply(node, client, entry, answer, version));
    }

    private void reply(int node, Client client, Entry entry, Answer answer, long version) {
        if (links.isLost()) {
            return;
        }
        environment.agenda.in(links.delay(node), () -> {
            if (client.waitsFor(entry)) {
                client.guess = node;
                answered(client, entry, answer, version);
            }
        });
    }

    private void answered(Client client, Entry entry, Answer answer, long version) {
        if (answer instanceof Registered registered) {
            environment.statistics.count("sessions opened");
            client.session = registered.session();
            client.pending = Optional.empty();
            if (!environment.isCalm()) {
                invoke(client);
            }
            return;
        }
        Operation operation = ((Request) entry).operation();
        if (answer instanceof Done done) {
            client.pending = Optional.empty();
            client.seen = Math.max(client.seen, version);
            environment.statistics.count("requests answered");
            observer.completed(client.process, operation, done.outcome(), version);
            think(client);
        } else {
            // The client cannot find out whether the request took effect. (Correct code only answers this if the
            // session has expired.)
            environment.statistics.count("requests of a session that had expired");
            client.session = 0;
            abandon(client, operation);
        }
    }
}
