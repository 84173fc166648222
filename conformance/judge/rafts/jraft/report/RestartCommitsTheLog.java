import com.alipay.sofa.jraft.*;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.*;
import com.alipay.sofa.jraft.entity.*;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.*;
import com.alipay.sofa.jraft.rpc.RpcRequests.*;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.google.protobuf.Message;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.List;
import java.util.Set;
import java.util.concurrent.*;
import java.util.stream.IntStream;

/** A restart during a change to one voter commits the log. The argument "control" changes to two voters instead. */
public class RestartCommitsTheLog {
    static final int A = 0, B = 1, C = 2, D = 3, E = 4;

    /** Only the candidate's pre-votes arrive, and only its followers get entries. */
    record Network(int candidate, Set<Integer> followers) {
        boolean isCandidate(String sender) {
            return peer(candidate).toString().equals(sender);
        }
    }

    static volatile Network network = new Network(A, Set.of(B, C, D, E));

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            exit(2, "The test could not reach a verdict.");
        });
        Path folder = Files.createTempDirectory("jraft");
        Replica[] nodes = new Replica[5];
        for (int id = E; id >= A; id--) {
            listen(peer(id));
            nodes[id] = new Replica(id, folder);
        }
        nodes[A].write('w');
        for (Replica node : nodes) await(() -> node.applied.contains('w'));

        // A is cut off. It appends a joint configuration and x, and restarts.
        network = new Network(A, Set.of());
        long index = nodes[A].getLastLogIndex();
        nodes[A].changePeers(voters(List.of(args).contains("control") ? 2 : 1), status -> {});
        nodes[A].write('x');
        await(() -> nodes[A].getLastLogIndex() >= index + 2);
        nodes[A].shutdown();
        nodes[A].join();
        nodes[A] = new Replica(A, folder);

        // A is elected again, but its entries reach only B. Two of the five old voters are no quorum.
        network = new Network(A, Set.of(B));
        await(() -> nodes[B].getLastLogIndex() >= index + 2);
        within(3, () -> nodes[B].applied.contains('x'));

        // The other three go on without x.
        network = new Network(C, Set.of(D, E));
        nodes[C].write('y');
        await(() -> nodes[C].applied.contains('y'));
        if (nodes[C].applied.containsAll(nodes[B].applied)) exit(0, "The replicas agree.");
        exit(1, "Replicas diverge: B has applied " + nodes[B].applied + ", and C " + nodes[C].applied + ".");
    }

    /** A node with the default storage. It overrides three handlers only to keep requests from arriving. */
    static class Replica extends NodeImpl {
        final List<Character> applied = new CopyOnWriteArrayList<>();
        final int id;

        Replica(int id, Path folder) {
            super("test", peer(id));
            this.id = id;
            NodeOptions options = new NodeOptions();
            options.setInitialConf(voters(5));
            options.setElectionTimeoutMs(2000);
            options.setLogUri(folder.resolve("log" + id).toString());
            options.setRaftMetaUri(folder.resolve("meta" + id).toString());
            options.setFsm(new StateMachineAdapter() {
                public void onApply(Iterator entries) {
                    for (; entries.hasNext(); entries.next())
                        applied.add((char) entries.getData().get(0));
                }
            });
            if (!init(options)) throw new IllegalStateException("node " + id + " does not start");
        }

        void write(char value) throws Exception {
            await(this::isLeader);
            apply(new Task(ByteBuffer.wrap(new byte[] {(byte) value}), null));
        }

        @Override
        public Message handlePreVoteRequest(RequestVoteRequest request) {
            return network.isCandidate(request.getServerId()) ? super.handlePreVoteRequest(request) : unreachable();
        }

        @Override
        public Message handleTimeoutNowRequest(TimeoutNowRequest request, RpcRequestClosure done) {
            return unreachable();
        }

        @Override
        public Message handleAppendEntriesRequest(AppendEntriesRequest request, RpcRequestClosure done) {
            Network now = network;
            return now.isCandidate(request.getServerId()) && now.followers().contains(id)
                    ? super.handleAppendEntriesRequest(request, done)
                    : unreachable();
        }
    }

    static Message unreachable() {
        return ErrorResponse.newBuilder()
                .setErrorCode(RaftError.EHOSTDOWN.getNumber())
                .build();
    }

    static void listen(PeerId peer) {
        RpcServer server = new BoltRpcServer(new com.alipay.remoting.rpc.RpcServer(peer.getIp(), peer.getPort(), true));
        RaftRpcServerFactory.addRaftRequestProcessors(server);
        if (!server.init(null)) throw new IllegalStateException("cannot listen on " + peer);
        NodeManager.getInstance().addAddress(peer.getEndpoint());
    }

    static PeerId peer(int id) {
        return new PeerId("127.0.0.1", 24610 + id);
    }

    static Configuration voters(int count) {
        return new Configuration(
                IntStream.range(0, count).mapToObj(id -> peer(id)).toList());
    }

    static void await(Callable<Boolean> condition) throws Exception {
        if (!within(60, condition)) throw new TimeoutException();
    }

    static boolean within(int seconds, Callable<Boolean> condition) throws Exception {
        for (int tries = 0; tries < seconds * 50; tries++) {
            if (condition.call()) return true;
            Thread.sleep(20);
        }
        return false;
    }

    static void exit(int status, String verdict) {
        System.out.println(verdict);
        System.exit(status);
    }
}
