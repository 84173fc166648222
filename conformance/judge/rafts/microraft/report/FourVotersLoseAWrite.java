import io.microraft.*;
import io.microraft.model.message.*;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Consumer;

/** Two of four voters commit a write, and the other two elect a leader. The argument "control" omits the removal. */
public class FourVotersLoseAWrite {
    record Endpoint(String getId) implements RaftEndpoint {}

    static final RaftEndpoint A = new Endpoint("A"),
            B = new Endpoint("B"),
            C = new Endpoint("C"),
            D = new Endpoint("D");
    static final Map<RaftEndpoint, RaftNode> nodes = new ConcurrentHashMap<>();

    /** Only the candidate's pre-votes arrive. Its voters get its requests for votes, and its followers its entries. */
    record Network(RaftEndpoint candidate, Set<RaftEndpoint> voters, Set<RaftEndpoint> followers) {
        boolean delivers(RaftEndpoint to, RaftMessage message) {
            if (message instanceof PreVoteRequest || message instanceof VoteRequest) {
                return message.getSender() == candidate && voters.contains(to);
            }
            return !(message instanceof AppendEntriesRequest)
                    || message.getSender() == candidate && followers.contains(to);
        }
    }

    static volatile Network network = new Network(A, Set.of(B, C, D), Set.of(B, C, D));

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            exit(2, "The test could not reach a verdict.");
        });
        for (RaftEndpoint id : List.of(A, B, C, D)) nodes.put(id, create(id));
        nodes.values().forEach(RaftNode::start);
        await(() -> leads(A));
        long index = write(A, "w").getCommitIndex();
        for (RaftNode node : nodes.values()) await(() -> node.getReport().get().getCommitIndex() >= index);

        // A is cut off. It appends the removal of D, which nobody else receives.
        network = new Network(B, Set.of(C, D), Set.of(D));
        if (!List.of(args).contains("control")) {
            nodes.get(A).changeMembership(D, MembershipChangeMode.REMOVE_MEMBER, 0);
            await(() -> nodes.get(A).getEffectiveMembers().getMembers().size() == 3);
        }

        // C and D elect B. Then B and D commit x without C.
        await(() -> leads(B) && !leads(A));
        write(B, "x");

        // A and C are a majority of the three voters in A's log.
        network = new Network(A, Set.of(C), Set.of(C));
        if (!within(15, () -> leads(A))) exit(0, "A lacks the write x, and was not elected.");
        String state = write(A, "y").getResult();
        if (state.contains("x")) exit(0, "No acknowledged write was lost.");
        exit(1, "The write x was acknowledged, but the next leader has only " + state + ".");
    }

    static RaftNode create(RaftEndpoint id) {
        return RaftNode.newBuilder()
                .setGroupId("test")
                .setLocalEndpoint(id)
                .setInitialGroupMembers(List.of(A, B, C, D))
                .setConfig(RaftConfig.newBuilder()
                        .setLeaderHeartbeatPeriodSecs(1)
                        .setLeaderHeartbeatTimeoutSecs(3)
                        .build())
                .setStateMachine(new Writes(new ArrayList<>()))
                .setTransport(new Transport() {
                    public void send(RaftEndpoint to, RaftMessage message) {
                        if (network.delivers(to, message)) nodes.get(to).handle(message);
                    }

                    public boolean isReachable(RaftEndpoint peer) {
                        return true;
                    }
                })
                .build();
    }

    record Writes(List<Object> all) implements StateMachine {
        public Object runOperation(long index, Object operation) {
            if (!operation.equals(getNewTermOperation())) all.add(operation);
            return all.toString();
        }

        public Object getNewTermOperation() {
            return "no-op";
        }

        public void takeSnapshot(long index, Consumer<Object> chunks) {}

        public void installSnapshot(long index, List<Object> chunks) {}
    }

    static boolean leads(RaftEndpoint id) {
        return id.equals(nodes.get(id).getTerm().getLeaderEndpoint());
    }

    static Ordered<String> write(RaftEndpoint id, String value) throws Exception {
        return nodes.get(id).<String>replicate(value).get(60, TimeUnit.SECONDS);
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
