package dev.quorate.conformance.server.replicas;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Receiver;
import dev.quorate.server.grpc.StatusException;
import java.util.function.Consumer;

/** A call of a simulated client of etcd. Its request enters the server as a parsed message of gRPC. */
final class EtcdCall implements Call {
    private final ClientLink link;
    private final Consumer<MessageLite> answered;
    private final Consumer<StatusException> failed;
    private Receiver<Message> receiver = refused -> {};
    private boolean hasEnded;

    /** Both callbacks run at the server, at the moment at which it sends. */
    EtcdCall(ClientLink link, Consumer<MessageLite> answered, Consumer<StatusException> failed) {
        this.link = link;
        this.answered = answered;
        this.failed = failed;
    }

    /** @param path service and method, such as {@code etcdserverpb.KV/Put} */
    void begin(String path, Message request) {
        link.toServer(() -> attempt(() -> {
            receiver = link.life.etcd.begin(path, this);
            receiver.received(request);
            receiver.finished();
        }));
    }

    @Override
    public void send(MessageLite message) {
        if (!hasEnded) {
            answered.accept(message);
        }
    }

    @Override
    public void end() {
        if (!hasEnded) {
            hasEnded = true;
            receiver.closed();
        }
    }

    @Override
    public void fail(StatusException why) {
        if (!hasEnded) {
            failed.accept(why);
        }
        end();
    }

    @Override
    public boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public boolean isReady() {
        return true;
    }
}
