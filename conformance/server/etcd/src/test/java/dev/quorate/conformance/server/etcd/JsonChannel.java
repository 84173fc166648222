package dev.quorate.conformance.server.etcd;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import dev.quorate.server.etcd.Schema;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Makes the calls of gRPC's stubs as JSON over HTTP 1. Streams stay with gRPC, because JSON cannot add to a running one. */
final class JsonChannel extends Channel {
    private static final int OK = 200;

    private final Cluster cluster;

    JsonChannel(Cluster cluster) {
        this.cluster = cluster;
    }

    private record Answer(int status, List<JsonObject> lines) {}

    private Answer post(String path, String body, int lines) {
        try {
            HttpURLConnection http = (HttpURLConnection)
                    URI.create("http://" + authority() + "/v3/" + path).toURL().openConnection();
            http.setReadTimeout(30_000);
            http.setDoOutput(true);
            http.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            int status = http.getResponseCode();
            try (BufferedReader in = new BufferedReader(new InputStreamReader(
                    status == OK ? http.getInputStream() : http.getErrorStream(), StandardCharsets.UTF_8))) {
                return new Answer(
                        status,
                        in.lines()
                                .limit(lines)
                                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                                .toList());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The answer to a body, without what depends on the cluster or on earlier tests. Parsers' messages differ. */
    List<Object> describe(String path, String body) {
        Answer answer = post(path, body, body.split("\\}\\{", -1).length);
        List<Object> described = new ArrayList<>(List.of(answer.status()));
        for (JsonObject line : answer.lines()) {
            JsonObject message = line.has("result") ? line.getAsJsonObject("result") : line;
            List.of("header", "error", "message").forEach(message::remove);
            if (message.has("leases")) {
                message.getAsJsonArray("leases").asList().removeIf(JsonChannel::isOfRandomRequests);
            }
            described.add(line);
        }
        return described;
    }

    private static boolean isOfRandomRequests(JsonElement lease) {
        return RandomRequests.LEASES.contains(lease.getAsJsonObject().get("ID").getAsLong());
    }

    @Override
    public String authority() {
        return cluster.addresses().get(0);
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        return method.getType() == MethodDescriptor.MethodType.UNARY
                ? new JsonCall<>(method)
                : cluster.channel().newCall(method, options);
    }

    private final class JsonCall<Q, R> extends ClientCall<Q, R> {
        private final MethodDescriptor<Q, R> method;
        private Listener<R> listener;

        JsonCall(MethodDescriptor<Q, R> method) {
            this.method = method;
        }

        @Override
        public void start(Listener<R> answers, Metadata headers) {
            listener = answers;
        }

        @Override
        public void sendMessage(Q request) {
            var types = Schema.method(method.getFullMethodName());
            String path = (types.getService().getName() + "/" + types.getName().replace("Lease", ""))
                    .toLowerCase(Locale.ROOT)
                    .replace("compact", "compaction");
            try {
                DynamicMessage complete = DynamicMessage.parseFrom(types.getInputType(), method.streamRequest(request));
                Answer answer = post(path, JsonFormat.printer().print(complete), 1);
                JsonObject json = answer.lines().get(0);
                if (answer.status() == OK) {
                    DynamicMessage.Builder response = DynamicMessage.newBuilder(types.getOutputType());
                    JsonFormat.parser().merge(json.toString(), response);
                    listener.onMessage(
                            method.parseResponse(response.build().toByteString().newInput()));
                    listener.onClose(Status.OK, new Metadata());
                } else {
                    // For a failed precondition, the gateway of Debian's etcd 3.4 says 412. Later ones say 400.
                    int status = answer.status() == 412 ? 400 : answer.status();
                    String why = status + " " + json.get("message").getAsString();
                    listener.onClose(
                            Status.fromCodeValue(json.get("code").getAsInt()).withDescription(why), new Metadata());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void request(int messages) {}

        @Override
        public void halfClose() {}

        @Override
        public void cancel(String message, Throwable cause) {}
    }
}
