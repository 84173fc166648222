import java.io.DataInput;
import java.io.DataOutput;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.*;
import java.util.concurrent.*;
import org.jgroups.JChannel;
import org.jgroups.protocols.*;
import org.jgroups.protocols.pbcast.*;
import org.jgroups.protocols.raft.*;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;

/** A leader that reaches nobody acknowledges a write when a read arrives. The argument "control" omits the read. */
public class ReadCommitsAlone {
    static final List<String> MEMBERS = List.of("A", "B", "C");

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            exit(2, "The test could not reach a verdict.");
        });
        List<RaftHandle> nodes = new ArrayList<>();
        for (String id : MEMBERS) nodes.add(start(id));
        RaftHandle first = leaderOf(nodes);
        first.set("w".getBytes(), 0, 1, 60, TimeUnit.SECONDS);

        first.channel().getProtocolStack().<DISCARD>findProtocol(DISCARD.class).discardAll(true);
        CompletableFuture<byte[]> write = first.setAsync("x".getBytes(), 0, 1);
        await(() -> first.raft().lastAppended() == 2);
        if (!List.of(args).contains("control")) first.getAsync("?".getBytes(), 0, 1);

        nodes.remove(first);
        String state = new String(leaderOf(nodes).set("y".getBytes(), 0, 1, 60, TimeUnit.SECONDS));
        if (write.isDone() && !write.isCompletedExceptionally() && !state.contains("x")) {
            exit(1, "The write x was acknowledged, but the next leader has only " + state + ".");
        }
        exit(0, "No acknowledged write was lost.");
    }

    static RaftHandle start(String id) throws Exception {
        RAFT raft = new RAFT().members(MEMBERS).raftId(id).logClass(FileBasedLog.class.getName());
        raft.logDir(Files.createTempDirectory("raft").toString());
        TP transport = new SHARED_LOOPBACK().setBindAddress(InetAddress.getLoopbackAddress());
        transport.disableDiagnostics();
        JChannel channel = new JChannel(
                transport,
                new DISCARD(),
                new SHARED_LOOPBACK_PING(),
                new FD_ALL3().setTimeout(5000).setInterval(500),
                new NAKACK2(),
                new UNICAST3(),
                new STABLE(),
                new GMS().printLocalAddress(false),
                new ELECTION(),
                raft,
                new REDIRECT());
        RaftHandle node = new RaftHandle(channel, new Writes(new ArrayList<>()));
        channel.name(id).connect("test");
        return node;
    }

    record Writes(List<String> all) implements StateMachine {
        public byte[] apply(byte[] data, int offset, int length, boolean answer) {
            if (data[offset] != '?') all.add(new String(data, offset, length));
            return all.toString().getBytes();
        }

        public void readContentFrom(DataInput in) {}

        public void writeContentTo(DataOutput out) {}
    }

    static RaftHandle leaderOf(List<RaftHandle> nodes) throws Exception {
        await(() -> nodes.stream().anyMatch(node -> node.raft().role().equals("Leader"))
                && nodes.stream().map(RaftHandle::leader).distinct().count() == 1);
        return nodes.stream().filter(RaftHandle::isLeader).findAny().orElseThrow();
    }

    static void await(Callable<Boolean> condition) throws Exception {
        for (int tries = 0; !condition.call(); tries++) {
            if (tries == 3000) throw new TimeoutException();
            Thread.sleep(20);
        }
    }

    static void exit(int status, String verdict) {
        System.out.println(verdict);
        System.exit(status);
    }
}
