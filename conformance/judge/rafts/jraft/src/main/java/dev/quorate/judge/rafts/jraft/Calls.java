package dev.quorate.judge.rafts.jraft;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The library's remote calls, as messages. A call without a reply ends with a timeout. */
@SPI(priority = 1)
public final class Calls implements RaftRpcFactory {
    private static final Exception TIMEOUT = new InvokeTimeoutException("no reply");

    /** Carries a call to the node with this port. */
    interface Network {
        void send(int port, Call call);
    }

    record Call(Message request, Machine caller, BooleanSupplier cancelTimeout, InvokeCallback callback) {}

    record Reply(Call call, Message response) {
        /** The reply is too late if the call has timed out, or the caller has crashed. */
        void arrive() {
            if (call.caller == Machine.current() && call.cancelTimeout.getAsBoolean()) {
                call.callback.complete(response, null);
            }
        }
    }

    /** The library's own processors of requests. */
    static final class Server {
        private final Map<String, RpcProcessor<?>> processors = new HashMap<>();

        Server() {
            List.of(
                            new AppendEntriesRequestProcessor(null),
                            new RequestVoteRequestProcessor(null),
                            new InstallSnapshotRequestProcessor(null),
                            new TimeoutNowRequestProcessor(null),
                            new ReadIndexRequestProcessor(null))
                    .forEach(processor -> processors.put(processor.interest(), processor));
        }

        @SuppressWarnings("unchecked") // A processor names the class of its requests.
        void serve(Call call, Consumer<Reply> replies) {
            RpcContext context =
                    Partial.of(RpcContext.class, Map.of("getConnection", none -> null, "sendResponse", response -> {
                        replies.accept(new Reply(call, (Message) response[0]));
                        return null;
                    }));
            ((RpcProcessor<Message>) processors.get(call.request.getClass().getName()))
                    .handleRequest(context, call.request);
        }
    }

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        return Partial.of(
                RpcClient.class,
                Map.of(
                        "init", options -> true,
                        "registerConnectEventListener", listener -> null,
                        "checkConnection", peer -> true,
                        "invokeAsync",
                                call -> invoke((Endpoint) call[0], (Message) call[1], (InvokeCallback) call[3], (long)
                                        call[4])));
    }

    private static Void invoke(Endpoint peer, Message request, InvokeCallback callback, long millis) {
        BooleanSupplier cancel = Timers.after(millis, () -> callback.complete(null, TIMEOUT));
        Machine.current().network.send(peer.getPort(), new Call(copy(request), Machine.current(), cancel, callback));
        return null;
    }

    /** The library recycles the buffer of a request when its call ends. */
    private static Message copy(Message request) {
        try {
            return request.getParserForType().parseFrom(request.toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void registerProtobufSerializer(String name, Object... arguments) {}

    @Override
    public RpcServer createRpcServer(Endpoint endpoint, ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("the adapter is the server");
    }
}
