package dev.quorate.server.grpc;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The methods that clients can call. */
public final class Methods {
    private final Map<String, Method<?>> byPath = new HashMap<>();
    private final Map<String, Supplier<MethodDescriptor>> json = new HashMap<>();
    private final Map<String, PageSource> pages = new HashMap<>();
    private final List<Guard> guards = new ArrayList<>();

    /** Sees each call before its method does, and may refuse it by a {@link StatusException}. */
    public interface Guard {
        void check(String path, boolean isStream, Call call);
    }

    /** Makes a page, on the port's thread. The future is cancelled if the client leaves. */
    public interface PageSource {
        CompletableFuture<Page> get(Map<String, List<String>> query);
    }

    /**
     * A method.
     *
     * @param path service and method, such as {@code etcdserverpb.KV/Put}
     * @param request an empty message from a client
     * @param isStream whether clients may send several messages
     * @param isLasting whether a call may stay open for as long as its client likes
     */
    record Method<Q extends Message>(
            String path, Q request, boolean isStream, boolean isLasting, Function<Call, Receiver<Q>> begin) {
        @SuppressWarnings("unchecked")
        Parser<Q> parser() {
            return (Parser<Q>) request.getParserForType();
        }
    }

    /**
     * Adds a method that takes one message.
     *
     * @param path service and method, such as {@code etcdserverpb.KV/Put}
     * @param request an empty message
     */
    public <Q extends Message> Methods add(String path, Q request, BiConsumer<Q, Call> method) {
        return put(path, request, false, false, call -> message -> method.accept(message, call));
    }

    /** Adds a method that takes one message, and must know when the client does not wait for the answer any more. */
    public <Q extends Message> Methods addWaiting(String path, Q request, Function<Call, Receiver<Q>> method) {
        return put(path, request, false, true, method);
    }

    /** Adds a method that takes a stream of messages. */
    public <Q extends Message> Methods addStream(String path, Q request, Function<Call, Receiver<Q>> method) {
        return put(path, request, true, true, method);
    }

    private <Q extends Message> Methods put(
            String path, Q request, boolean isStream, boolean isLasting, Function<Call, Receiver<Q>> method) {
        byPath.put(path, new Method<>(path, request, isStream, isLasting, call -> {
            guards.forEach(guard -> guard.check(path, isStream, call));
            return method.apply(call);
        }));
        return this;
    }

    public void guard(Guard guard) {
        guards.add(guard);
    }

    /**
     * Lets clients that speak HTTP 1 and JSON call a method at this path.
     *
     * @param method describes its messages; that takes time, so it waits for the first such client
     */
    public void addJson(String path, Supplier<MethodDescriptor> method) {
        json.put(path, method);
    }

    public Methods addPage(String path, PageSource page) {
        pages.put(path, page);
        return this;
    }

    /**
     * Begins a call without a connection. The receiver takes messages of the method's type.
     *
     * @param path service and method, such as {@code etcdserverpb.KV/Put}
     */
    @SuppressWarnings("unchecked")
    public Receiver<Message> begin(String path, Call call) {
        return (Receiver<Message>) find(path).orElseThrow().begin().apply(call);
    }

    /** An empty request for each method, by its path. */
    public Map<String, Message> requests() {
        return byPath.values().stream().collect(Collectors.toMap(Method::path, Method::request));
    }

    Optional<PageSource> page(String path) {
        return Optional.ofNullable(pages.get(path));
    }

    Optional<MethodDescriptor> json(String path) {
        return Optional.ofNullable(json.get(path)).map(Supplier::get);
    }

    Optional<Method<?>> find(String path) {
        return Optional.ofNullable(byPath.get(path));
    }
}
