package examples.lease;

import dev.quorate.toolkit.Quorate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeaseTest {
    @Test
    void atMostOneClientUsesTheLock() {
        Quorate.spec("src/test/java/examples/lease/LeaseLock.tla").isFollowedBy(Cluster::new);
    }

    /** The server and its clients, the messages between them, and the clock that they read. */
    static final class Cluster {
        record Constants(Set<String> Client, int Duration) {}

        record State(int expiry, Set<String> requests, Set<String> answers, Map<String, Integer> until) {}

        private final Map<String, LeaseClient> clients = new HashMap<>();
        private final LeaseServer server;
        private final Set<String> requests = new HashSet<>();
        private final Set<String> answers = new HashSet<>();
        private int time;

        Cluster(Constants constants) {
            server = new LeaseServer(() -> time, constants.Duration());
            for (String c : constants.Client()) {
                clients.put(c, new LeaseClient(() -> time, constants.Duration(), () -> requests.add(c)));
            }
        }

        void tick() {
            time++;
        }

        void request(String c) {
            clients.get(c).request();
        }

        void grant(String c) {
            if (requests.contains(c) && server.tryGrant()) {
                requests.remove(c);
                answers.add(c);
            }
        }

        void receive(String c) {
            if (answers.remove(c)) {
                clients.get(c).granted();
            }
        }

        State state() {
            Map<String, Integer> until = new HashMap<>();
            clients.forEach((name, client) -> until.put(name, client.until()));
            return new State(server.expiry(), requests, answers, until);
        }
    }
}
