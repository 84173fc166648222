package dev.quorate.conformance.server.machines;

import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.SpecValue;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Answer.Answers;
import dev.quorate.zookeeper.Answer.Changed;
import dev.quorate.zookeeper.Answer.Closed;
import dev.quorate.zookeeper.Answer.Connected;
import dev.quorate.zookeeper.Answer.Created;
import dev.quorate.zookeeper.Answer.Deleted;
import dev.quorate.zookeeper.Answer.Failed;
import dev.quorate.zookeeper.Answer.Ignored;
import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.Content;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.ErrorCode;
import dev.quorate.zookeeper.Lifetime;
import dev.quorate.zookeeper.Node;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetData;
import dev.quorate.zookeeper.Path;
import dev.quorate.zookeeper.Session;
import dev.quorate.zookeeper.Sessions;
import dev.quorate.zookeeper.Stat;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import dev.quorate.zookeeper.Transaction.CloseSession;
import dev.quorate.zookeeper.Transaction.MoveSession;
import dev.quorate.zookeeper.Transaction.OpenSession;
import dev.quorate.zookeeper.Transaction.Write;
import dev.quorate.zookeeper.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Converts values of {@code Tree.tla} to those of the Java code. Whatever the spec leaves out is the same everywhere:
 * znodes have no data, everybody may do everything, and the clock stands still.
 */
final class SpecTree {
    private static final String PASSWORD = "secret";
    private static final int TIMEOUT = 1000;
    private static final Optional<String> DATA = Optional.empty();

    private SpecTree() {}

    static State state(SpecValue state) {
        Map<String, SpecValue> znodes = new TreeMap<>();
        state.get("nodes").value().asMappings().forEach((path, znode) -> znodes.put(path(path), new SpecValue(znode)));
        Sessions sessions = Sessions.NONE;
        for (Map.Entry<Value, Value> each :
                state.get("sessions").value().asMappings().entrySet()) {
            long id = ((Value.Int) each.getKey()).value();
            SpecValue session = new SpecValue(each.getValue());
            List<String> ephemerals = znodes.keySet().stream()
                    .filter(path -> znodes.get(path).number("owner") == id)
                    .toList();
            sessions = sessions.with(
                    id,
                    new Session(
                            PASSWORD,
                            TIMEOUT,
                            session.number("connection"),
                            session.number("written"),
                            TreePSet.from(ephemerals)));
        }
        return new State(state.number("zxid"), new Tree(node(Path.ROOT, znodes)), sessions, TreePSet.empty());
    }

    private static Node node(String path, Map<String, SpecValue> znodes) {
        SpecValue znode = znodes.get(path);
        TreePMap<String, Node> children = TreePMap.empty();
        Content start = Content.created(DATA, Acl.OPEN, lifetime(znode), znode.number("czxid"), 0);
        if (path.equals(Path.ROOT)) {
            // The spec does not have ZooKeeper's own znodes.
            start = State.INITIAL.tree().root().content();
            children = TreePMap.from(State.INITIAL.tree().root().children());
        }
        for (String other : znodes.keySet()) {
            if (!other.equals(Path.ROOT) && Path.parent(other).equals(path)) {
                children = children.plus(Path.name(other), node(other, znodes));
            }
        }
        int version = (int) znode.number("version");
        Content content = version == 0 ? start : start.withData(DATA, version, znode.number("mzxid"), 0);
        return Node.of(content, (int) znode.number("created"), znode.number("pzxid"), children);
    }

    private static Lifetime lifetime(SpecValue znode) {
        return Lifetime.of(znode.number("owner"));
    }

    static Transaction transaction(SpecValue transaction) {
        return switch (transaction.text("type")) {
            case "OpenSession" -> new OpenSession(PASSWORD, TIMEOUT);
            case "MoveSession" -> new MoveSession(transaction.number("session"), PASSWORD, TIMEOUT, 0);
            case "CloseSession" -> new CloseSession(transaction.number("session"), transaction.number("connection"));
            default -> {
                List<Operation> operations = transaction.elements("operations").stream()
                        .map(SpecTree::operation)
                        .toList();
                yield new Write(
                        transaction.number("session"),
                        transaction.number("connection"),
                        transaction.number("number"),
                        0,
                        List.of(),
                        operations.size() == 1 ? operations.get(0) : new Multi(operations));
            }
        };
    }

    private static Operation operation(SpecValue operation) {
        return switch (operation.text("type")) {
            case "Create" ->
                new Create(
                        Path.child(path(operation.get("parent").value()), operation.text("name")),
                        DATA,
                        Acl.OPEN,
                        switch (operation.text("mode")) {
                            case "Ephemeral" -> CreateMode.EPHEMERAL;
                            case "Sequential" -> CreateMode.PERSISTENT_SEQUENTIAL;
                            default -> CreateMode.PERSISTENT;
                        },
                        -1);
            case "Delete" -> new Delete(path(operation.get("path").value()), (int) operation.number("version"));
            default -> new SetData(path(operation.get("path").value()), DATA, (int) operation.number("version"));
        };
    }

    /** The answer to a transaction with one operation or, if the spec's answer is a failure, with any number of them. */
    static Answer answer(SpecValue answer) {
        return switch (answer.text("type")) {
            case "Failed" -> new Failed(ErrorCode.valueOf(SpecValue.constant(answer.text("error"))));
            case "Connected" -> new Connected(answer.number("session"), PASSWORD, answer.number("connection"), TIMEOUT);
            case "Closed" -> new Closed();
            case "Ignored" -> new Ignored();
            case "Created" -> new Created(path(answer.get("path").value()), stat(answer.get("stat")));
            case "Deleted" -> new Deleted();
            case "Changed" -> new Changed(stat(answer.get("stat")));
            default -> {
                List<Answer> answers = answer.elements("answers").stream()
                        .map(SpecTree::answer)
                        .toList();
                yield answers.size() == 1 ? answers.get(0) : new Answers(answers);
            }
        };
    }

    /** The answer of the Java code in the form of the spec, which names only the first error of several operations. */
    static Answer firstError(Answer answer) {
        return answer instanceof Answers several
                ? several.answers().stream()
                        .filter(each -> each instanceof Failed failed && failed.error() != ErrorCode.OK)
                        .findFirst()
                        .orElse(answer)
                : answer;
    }

    private static Stat stat(SpecValue stat) {
        return new Stat(
                stat.number("czxid"),
                stat.number("mzxid"),
                0,
                0,
                (int) stat.number("version"),
                (int) stat.number("cversion"),
                0,
                stat.number("owner"),
                0,
                (int) stat.number("children"),
                stat.number("pzxid"));
    }

    static List<Change> changes(List<SpecValue> changes) {
        return changes.stream().map(SpecTree::change).toList();
    }

    private static Change change(SpecValue change) {
        return new Change(kind(change.text("kind")), path(change.get("path").value()), Acl.OPEN);
    }

    static Change.Kind kind(String name) {
        return Change.Kind.valueOf(SpecValue.constant(name));
    }

    /** The path for a sequence of names. A name that is a number becomes a sequence number. */
    static String path(Value names) {
        String path = Path.ROOT;
        for (Value each : ((Value.Seq) names).elements()) {
            String name = ((Value.Str) each).value();
            path = Path.child(path, name.matches("\\d+") ? "0".repeat(10 - name.length()) + name : name);
        }
        return path;
    }
}
