package dev.quorate.histories;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A random history of concurrent clients that use one kind of object. The object works correctly or has a fault. Calls
 * may fail, or time out and take effect later.
 *
 * @param model the name of the object's model
 * @param operations the number of calls
 * @param clients how many calls are open at the same time, at most
 * @param keys the number of objects; 0 for one object without a key
 * @param values the number of distinct values; 0 if each value is written only once
 * @param timeouts how many calls in a thousand time out
 * @param fault the fault of the object
 * @param seed the seed of the random numbers
 */
record RandomHistory(
        String model, int operations, int clients, int keys, int values, int timeouts, Fault fault, long seed) {
    /** The fault of an object. */
    enum Fault {
        NONE,
        /** In the second half, some reads return a value that is several updates old. */
        STALE_READ,
        /** In the second half, some updates are acknowledged but not applied. */
        LOST_UPDATE
    }

    private static final int STALENESS = 5;
    private static final int FAULTS_OF_A_HUNDRED = 20;

    static RandomHistory of(String model, int operations, int clients, Fault fault, long seed) {
        return new RandomHistory(model, operations, clients, model.equals("key-value") ? 10 : 0, 5, 20, fault, seed);
    }

    History make() {
        return new Run().make();
    }

    /** A client, and the progress of its call. */
    private static final class Client {
        long process;
        String function;
        Object key;
        Object argument;
        boolean open;
        boolean done;
        boolean refused;
        Object result;
        long version;
    }

    private final class Run {
        private final Random random = new Random(seed);
        private final History.Builder builder = new History.Builder(model + "-" + seed);
        private final Map<Object, List<Object>> pasts = new HashMap<>();
        private final List<Client> lingering = new ArrayList<>();
        private long version;
        private int written;
        private int called;
        private long processes;

        History make() {
            List<Client> busy = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                Client client = new Client();
                client.process = processes++;
                busy.add(client);
            }
            while (called < operations || busy.stream().anyMatch(client -> client.open)) {
                if (!lingering.isEmpty() && random.nextInt(50) == 0) {
                    effect(lingering.remove(random.nextInt(lingering.size())));
                }
                step(busy.get(random.nextInt(clients)));
            }
            return builder.build();
        }

        private void step(Client client) {
            if (!client.open && called < operations) {
                call(client);
            } else if (client.open && random.nextInt(1000) < timeouts) {
                builder.info(client.process);
                if (!client.done && random.nextBoolean()) {
                    Client late = new Client();
                    late.function = client.function;
                    late.key = client.key;
                    late.argument = client.argument;
                    lingering.add(late);
                }
                client.open = false;
                client.process = processes++;
            } else if (client.open && !client.done) {
                effect(client);
            } else if (client.open) {
                client.open = false;
                if (client.refused) {
                    builder.fail(client.process);
                } else {
                    builder.ok(client.process, client.result, client.version);
                }
            }
        }

        private void call(Client client) {
            called++;
            client.open = true;
            client.done = false;
            client.refused = false;
            client.key = keys == 0 ? "" : "k" + random.nextInt(keys);
            client.argument = List.of();
            int choice = random.nextInt(10);
            switch (model) {
                case "register" -> use(client, choice < 5 ? "read" : "write");
                case "cas-register" -> use(client, choice < 4 ? "read" : choice < 7 ? "write" : "cas");
                default -> use(client, choice < 5 ? "get" : choice < 8 ? "put" : choice < 9 ? "append" : "delete");
            }
            if (keys == 0) {
                builder.invoke(client.process, client.function, client.argument);
            } else {
                builder.invoke(client.process, client.function, client.key, client.argument);
            }
        }

        private void use(Client client, String function) {
            client.function = function;
            client.argument = switch (function) {
                case "write" -> value();
                case "cas" -> List.of(value(), value());
                case "put" -> "v" + value();
                case "append" -> "+" + value();
                default -> Datum.nil();
            };
        }

        private int value() {
            return values == 0 ? written++ : random.nextInt(values);
        }

        private boolean faulty(Fault kind) {
            return fault == kind && called > operations / 2 && random.nextInt(100) < FAULTS_OF_A_HUNDRED;
        }

        /** Applies a call to the object. */
        private void effect(Client client) {
            List<Object> past = pasts.computeIfAbsent(client.key, key -> new ArrayList<>(List.of(Datum.nil())));
            Object now = past.getLast();
            client.done = true;
            client.result = Datum.nil();
            client.version = version;
            if (client.function.equals("read") || client.function.equals("get")) {
                client.result = faulty(Fault.STALE_READ) ? past.get(Math.max(0, past.size() - STALENESS)) : now;
                return;
            }
            Object after = after(client, now);
            client.refused = after == null;
            client.version = ++version;
            if (after != null && !faulty(Fault.LOST_UPDATE)) {
                past.add(after);
                if (past.size() > STALENESS) {
                    past.remove(0);
                }
            }
        }

        /** The state after an update; null if a compare-and-set finds another value. */
        private Object after(Client client, Object now) {
            return switch (client.function) {
                case "delete" -> Datum.nil();
                case "cas" -> {
                    List<?> oldAndNew = (List<?>) client.argument;
                    yield oldAndNew.get(0).equals(now) ? oldAndNew.get(1) : null;
                }
                case "append" -> now.equals(Datum.nil()) ? client.argument : now + (String) client.argument;
                default -> client.argument;
            };
        }
    }
}
