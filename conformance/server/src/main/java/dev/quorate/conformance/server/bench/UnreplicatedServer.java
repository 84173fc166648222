package dev.quorate.conformance.server.bench;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.replica.Machine;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.service.ClientMachine;
import dev.quorate.server.service.Executed;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.server.service.ServerView;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.server.zookeeper.TreeMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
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
                    new Memory<>(new TreeMachine()),
                    new Alone(),
                    Optional.empty());
        } else {
            EtcdPort.open(
                    new EtcdPort.Config(address, Optional.empty()),
                    new Memory<>(new EtcdMachine()),
                    new Alone(),
                    (method, succeeded, nanos) -> {},
                    () -> "");
        }
        // The threads of the ports do not keep the process alive.
        Thread.currentThread().join();
    }

    /** Executes commands at once. Only the thread of the clients' port calls it. */
    private static final class Memory<C, A, S> implements ReplicatedService<C, A, S> {
        private final ClientMachine<C, A, S> machine;
        private S state;
        private Listener<C, A, S> clients;

        Memory(ClientMachine<C, A, S> machine) {
            this.machine = machine;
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
            Command encoded = machine.commands().write(command);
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

    private static final class Alone implements ServerView {
        private static final NodeId NODE = new NodeId(ID);

        @Override
        public String cluster() {
            return "unreplicated";
        }

        @Override
        public List<Member> members() {
            return List.of(new Member(ID, LOCAL.getHostAddress() + ":0", Optional.empty(), false));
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
        public CompletableFuture<?> change(Set<String> joining, Set<String> leaving) {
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
