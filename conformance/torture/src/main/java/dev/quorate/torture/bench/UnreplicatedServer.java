package dev.quorate.torture.bench;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.etcd.EtcdProtocol;
import dev.quorate.server.machine.Executed;
import dev.quorate.server.machine.Machine;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.service.ClientProtocol;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.server.zookeeper.ZooKeeperProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A server that answers the clients of ZooKeeper or etcd from its own memory, without other servers and without a disk. No
 * replicated server behind the same client can be faster. So it shows which throughput is possible on a machine.
 */
public final class UnreplicatedServer {
    private static final InetAddress LOCAL = InetAddress.getLoopbackAddress();
    private static final String ID = "1";

    private UnreplicatedServer() {}

    /** Arguments: the protocol of the clients, and the port. Runs until the process is killed. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        InetSocketAddress address = new InetSocketAddress(LOCAL, Integer.parseInt(arguments[1]));
        if (arguments[0].equals("zookeeper")) {
            ClientPort.open(
                    ClientPort.Config.of(address, Optional.empty(), Optional.empty())
                            .withConnectionsPerAddress(Contenders.MAX_CLIENTS),
                    new Memory<>(new ZooKeeperProtocol()),
                    new ZooKeeperView());
        } else {
            EtcdPort.open(
                    new EtcdPort.Config(address, Optional.empty()),
                    new Memory<>(new EtcdProtocol(Long.MAX_VALUE)),
                    new EtcdView(),
                    (method, succeeded, nanos) -> {});
        }
        // The threads of the ports do not keep the process alive.
        Thread.currentThread().join();
    }

    /** Executes commands at once. Only the thread of the clients' port calls it. */
    private static final class Memory<C, A, S> implements ReplicatedService<C, A, S> {
        private final ClientProtocol<C, A, S> protocol;
        private final Machine<S, Executed<C, A>> machine;
        private S state;
        private Listener<C, A, S> clients;

        Memory(ClientProtocol<C, A, S> protocol) {
            this.protocol = protocol;
            machine = protocol.machine();
            state = machine.initial();
        }

        @Override
        public void listen(Listener<C, A, S> listener) {
            clients = listener;
            listener.serving(state);
            listener.turnEnded();
        }

        @Override
        public void submit(C command, Consumer<A> answered) {
            Command encoded = protocol.encode(command);
            Machine.Applied<S, Executed<C, A>> next = machine.apply(state, encoded);
            state = next.state();
            A answer = next.answer().answer();
            clients.applied(command, answer, state);
            answered.accept(answer);
            clients.turnEnded();
        }

        @Override
        public void sync(Runnable caughtUp) {
            caughtUp.run();
            clients.turnEnded();
        }

        @Override
        public void touch(long session) {}

        @Override
        public void ask(long session) {}

        @Override
        public boolean isFull() {
            return false;
        }
    }

    private static final class ZooKeeperView implements dev.quorate.server.zookeeper.ServerView {
        @Override
        public String id() {
            return ID;
        }

        @Override
        public Map<String, String> members() {
            return Map.of(ID, LOCAL.getHostAddress() + ":0");
        }

        @Override
        public boolean leads() {
            return true;
        }

        @Override
        public CompletableFuture<?> changeMembers(Set<String> joining, Set<String> leaving) {
            return unsupported();
        }
    }

    private static final class EtcdView implements dev.quorate.server.etcd.ServerView {
        private static final NodeId NODE = new NodeId(ID);

        @Override
        public String cluster() {
            return "unreplicated";
        }

        @Override
        public String id() {
            return ID;
        }

        @Override
        public List<Member> members() {
            return List.of();
        }

        @Override
        public ReplicaStatus status() {
            return new ReplicaStatus(NODE, "none", Optional.of(NODE), 1, 0, 0, 0, 0, 0, List.of());
        }

        @Override
        public CompletableFuture<?> add(String address, boolean isLearner) {
            return unsupported();
        }

        @Override
        public CompletableFuture<?> promote(String name) {
            return unsupported();
        }

        @Override
        public CompletableFuture<?> remove(String name) {
            return unsupported();
        }

        @Override
        public CompletableFuture<?> transfer(String name) {
            return unsupported();
        }
    }

    private static CompletableFuture<?> unsupported() {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("there is only one server"));
    }
}
