package dev.quorate.judge;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.value.Words;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Write;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The nodes of a program in any language. One process hosts all of them, and speaks the line protocol of
 * {@code docs/judge-protocol.md} on its standard input and output.
 */
public final class Program implements Adapter.Factory, AutoCloseable {
    /** The version of the line protocol. */
    public static final int VERSION = 1;

    /** Messages may have further fields, but a number that is missing or has another type is an error. */
    private static final JsonMapper FACTS = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .build();

    private final Pipe pipe;
    private final Map<String, Class<?>> types = new TreeMap<>();
    private Traits traits;
    private long requests;

    /**
     * Prepares to run a program. It is started when the first node is, and again after it has died.
     *
     * @param showsErrors whether its standard error is passed on. Otherwise only a crash shows the last lines
     */
    public Program(List<String> command, boolean showsErrors) {
        pipe = new Pipe(command, showsErrors);
        Stream.concat(
                        Stream.of(RaftFacts.class.getClasses()),
                        Stream.of(
                                Summary.Other.class,
                                Fact.Applied.class,
                                Fact.Succeeded.class,
                                Fact.Refused.class,
                                Fact.Restored.class,
                                Fact.Answered.class))
                .forEach(type -> types.put(type.getSimpleName(), type));
    }

    @Override
    public Adapter start(Host host) throws IOException {
        if (!pipe.isOpen()) {
            pipe.open();
            requests = 0;
            traits = null;
        }
        if (traits == null) {
            JsonNode answer = ask("hello", ",\"version\":%s,\"protocol\":\"raft\"".formatted(VERSION));
            if (answer.path("version").asInt() != VERSION) {
                throw new BadInputException(
                        "its answer to hello must have \"version\": " + VERSION + ", but is " + shown(answer));
            }
            traits = convert(answer, Traits.class);
        }
        Node node = new Node(host);
        node.call(
                Verb.START, ",\"nodes\":" + host.nodes() + ",\"voters\":" + host.voters() + ",\"seed\":" + host.seed());
        return node;
    }

    /** Its answer to hello; null if there is none. */
    Traits traits() {
        return traits;
    }

    /** Ends the process, and those that it has started. */
    @Override
    public void close() {
        pipe.close();
    }

    private JsonNode ask(String verb, String fields) throws IOException {
        String line = pipe.exchange("{\"id\":" + ++requests + ",\"do\":\"" + verb + "\"" + fields + "}");
        JsonNode answer;
        try {
            answer = Mappers.JSON.readTree(line);
        } catch (JacksonException e) {
            throw new BadInputException("this line is not JSON; write logs to standard error: " + shown(line), e);
        }
        if (!answer.path("id").isIntegralNumber() || answer.path("id").asLong() != requests) {
            throw new BadInputException(
                    "expected one line with \"id\": %s after \"%s\", not: %s".formatted(requests, verb, shown(line)));
        } else if (answer.hasNonNull("error")) {
            JsonNode error = answer.get("error");
            String text = error.isTextual() ? error.asText() : error.toString();
            throw new Pipe.Failure(text.isBlank() ? "an empty \"error\"; leave it out if there is no error" : text);
        }
        return answer;
    }

    private static <T> T convert(JsonNode json, Class<T> type) {
        try {
            return FACTS.treeToValue(json, type);
        } catch (JacksonException e) {
            String field = e instanceof JsonMappingException mapping
                            && !mapping.getPath().isEmpty()
                    ? mapping.getPath().getLast().getFieldName()
                    : null;
            if (e instanceof InvalidFormatException word && word.getTargetType().isEnum()) {
                String known =
                        Arrays.toString(word.getTargetType().getEnumConstants()).toLowerCase(Locale.ROOT);
                throw new BadInputException("expected one of " + known + ", found " + shown(word.getValue()), e);
            }
            String problem = e.getCause() instanceof IllegalArgumentException refusal
                    ? refusal.getMessage()
                    : field == null ? "a list has a wrong element" : "\"" + field + "\" is missing or wrong";
            throw new BadInputException(problem + " in " + shown(json), e);
        }
    }

    private static String shown(Object text) {
        return Words.cut(text.toString().replaceAll("\\p{Cc}", " "), 200);
    }

    private final class Node implements Adapter {
        private final Host host;

        Node(Host host) {
            this.host = host;
        }

        void call(Verb verb, String fields) throws IOException {
            JsonNode answer = ask(verb.word(), ",\"node\":" + host.id() + fields);
            if (!answer.path("facts").isArray()) {
                throw new BadInputException("expected a list \"facts\" in " + shown(answer));
            }
            answer.get("facts").forEach(this::report);
        }

        private void report(JsonNode json) {
            Class<?> type = types.get(json.path("type").asText());
            if (type == null) {
                throw new BadInputException("the \"type\" must be one of %s, in %s"
                        .formatted(String.join(", ", types.keySet()), shown(json)));
            }
            Object fact = convert(json, type);
            if (fact instanceof Summary summary) {
                if (!json.path("to").isInt()) {
                    throw new BadInputException("a message needs the number of its receiver in \"to\": " + shown(json));
                }
                host.send(json.get("to").intValue(), json, summary);
            } else if (fact instanceof Write write) {
                host.stored(write);
            } else if (fact instanceof Fact.Applied applied) {
                host.applied(applied.index(), applied.command());
            } else if (fact instanceof Fact.Succeeded success) {
                host.succeeded(success.index(), success.command());
            } else if (fact instanceof Fact.Refused refusal) {
                host.refused(refusal.command());
            } else if (fact instanceof Fact.Restored restored) {
                host.restored(restored.index());
            } else if (fact instanceof Fact.Answered answered) {
                host.answered(answered.read(), answered.index());
            }
        }

        @Override
        public Traits traits() {
            return traits;
        }

        @Override
        public void tick() throws IOException {
            call(Verb.TICK, "");
        }

        @Override
        public void receive(int from, Object message) throws IOException {
            call(Verb.DELIVER, ",\"from\":" + from + ",\"message\":" + message);
        }

        @Override
        public void propose(String command) throws IOException {
            call(Verb.PROPOSE, ",\"command\":\"" + command + "\"");
        }

        @Override
        public void restart() throws IOException {
            call(Verb.RESTART, "");
        }

        @Override
        public void read(int id) throws IOException {
            call(Verb.READ, ",\"read\":" + id);
        }

        @Override
        public void leaseRead(int id) throws IOException {
            call(Verb.LEASE_READ, ",\"read\":" + id);
        }

        @Override
        public void snapshot() throws IOException {
            call(Verb.SNAPSHOT, "");
        }

        @Override
        public void transfer(int peer) throws IOException {
            call(Verb.TRANSFER, ",\"peer\":" + peer);
        }

        @Override
        public void add(int peer) throws IOException {
            call(Verb.ADD, ",\"peer\":" + peer);
        }

        @Override
        public void remove(int peer) throws IOException {
            call(Verb.REMOVE, ",\"peer\":" + peer);
        }

        @Override
        public void view(Set<Integer> reachable) throws IOException {
            call(Verb.VIEW, ",\"reachable\":" + new TreeSet<>(reachable));
        }
    }
}
