package dev.quorate.zookeeper;

import dev.quorate.zookeeper.Answer.Answers;
import dev.quorate.zookeeper.Answer.Changed;
import dev.quorate.zookeeper.Answer.Checked;
import dev.quorate.zookeeper.Answer.Created;
import dev.quorate.zookeeper.Answer.Failed;
import dev.quorate.zookeeper.Change.Kind;
import dev.quorate.zookeeper.Lifetime.Ephemeral;
import dev.quorate.zookeeper.Lifetime.TimeToLive;
import dev.quorate.zookeeper.Operation.Check;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetAcl;
import dev.quorate.zookeeper.Operation.SetData;
import dev.quorate.zookeeper.StateMachine.Applied;
import dev.quorate.zookeeper.Transaction.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The operations of a client's write. If several errors apply, the client gets the same one as from ZooKeeper, because
 * the conditions are checked in the same order.
 *
 * @param write the write, which says who asks, and when
 * @param grants whether a list grants a permission to that client
 */
public record Operations(Write write, BiPredicate<List<Acl>, Integer> grants) {
    Operations(Write write) {
        this(write, (list, permission) -> Acl.allows(list, permission, write.identities()));
    }

    /** Reads each list only once for each permission. A multi may have 50,000 parts about one znode with a long list. */
    private Operations remembering() {
        IdentityHashMap<List<Acl>, Map<Integer, Boolean>> known = new IdentityHashMap<>();
        return new Operations(
                write,
                (list, permission) -> known.computeIfAbsent(list, first -> new HashMap<>())
                        .computeIfAbsent(permission, first -> grants.test(list, permission)));
    }

    private Applied create(State s, Create create) {
        Optional<Node> parent = s.tree().get(Path.parent(create.path()));
        if (parent.isEmpty()) {
            return StateMachine.failed(s, ErrorCode.NO_NODE);
        } else if (!allows(parent.get(), Acl.CREATE)) {
            return StateMachine.failed(s, ErrorCode.NO_AUTH);
        }
        String path = create.mode().isSequential()
                ? create.path()
                        + String.format(Locale.ROOT, "%010d", parent.get().created())
                : create.path();
        if (!Path.isValid(path)) {
            return StateMachine.failed(s, ErrorCode.BAD_ARGUMENTS);
        } else if (s.tree().get(path).isPresent()) {
            return StateMachine.failed(s, ErrorCode.NODE_EXISTS);
        } else if (parent.get().content().lifetime() instanceof Ephemeral) {
            return StateMachine.failed(s, ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
        }
        Content content =
                Content.created(create.data(), resolved(create.acl()), lifetime(create), s.zxid(), write.time());
        State t = s.create(path, content.sharing(parent.get().content()));
        return new Applied(
                t,
                Outcome.of(
                        new Created(path, stat(t, path)),
                        StateMachine.change(t, Kind.CREATED, path),
                        StateMachine.change(t, Kind.CHILDREN_CHANGED, Path.parent(path))));
    }

    private Lifetime lifetime(Create create) {
        return switch (create.mode()) {
            case PERSISTENT, PERSISTENT_SEQUENTIAL -> new Lifetime.Persistent();
            case EPHEMERAL, EPHEMERAL_SEQUENTIAL -> new Ephemeral(write.session());
            case CONTAINER -> new Lifetime.Container();
            case PERSISTENT_WITH_TTL, PERSISTENT_SEQUENTIAL_WITH_TTL -> new TimeToLive(create.timeToLive());
        };
    }

    private Applied delete(State s, Delete delete) {
        String path = delete.path();
        Optional<Node> parent = s.tree().get(Path.parent(path));
        if (parent.isEmpty()) {
            return StateMachine.failed(s, ErrorCode.NO_NODE);
        } else if (!allows(parent.get(), Acl.DELETE)) {
            return StateMachine.failed(s, ErrorCode.NO_AUTH);
        }
        Optional<Node> node = s.tree().get(path);
        if (node.isEmpty()) {
            return StateMachine.failed(s, ErrorCode.NO_NODE);
        } else if (!matches(delete.version(), node.get().content().version())) {
            return StateMachine.failed(s, ErrorCode.BAD_VERSION);
        } else if (!node.get().children().isEmpty()) {
            return StateMachine.failed(s, ErrorCode.NOT_EMPTY);
        }
        return StateMachine.remove(s, path);
    }

    private Applied setData(State s, SetData set) {
        Optional<Node> node = s.tree().get(set.path());
        Optional<ErrorCode> error = refusal(node, Acl.WRITE)
                .or(() -> conflict(set.version(), node.get().content().version()));
        if (error.isPresent()) {
            return StateMachine.failed(s, error.get());
        }
        Content old = node.get().content();
        return changed(
                s,
                set.path(),
                node.get().withContent(old.withData(set.data(), next(old.version()), s.zxid(), write.time())),
                new Change(Kind.DATA_CHANGED, set.path(), old.acl()));
    }

    private Applied setAcl(State s, SetAcl set) {
        Optional<Node> node = s.tree().get(set.path());
        Optional<ErrorCode> error = refusal(node, Acl.ADMIN)
                .or(() -> conflict(set.version(), node.get().content().aversion()));
        if (error.isPresent()) {
            return StateMachine.failed(s, error.get());
        }
        Content old = node.get().content();
        return changed(s, set.path(), node.get().withContent(old.withAcl(resolved(set.acl()), next(old.aversion()))));
    }

    private Applied check(State s, Check check) {
        Optional<Node> node = s.tree().get(check.path());
        Optional<ErrorCode> error = refusal(node, Acl.READ)
                .or(() -> conflict(check.version(), node.get().content().version()));
        return error.map(code -> StateMachine.failed(s, code))
                .orElseGet(() -> new Applied(s, Outcome.of(new Checked())));
    }

    Applied execute(State s, Operation operation) {
        Optional<ErrorCode> invalid = RequestValidation.error(operation, write.identities());
        if (invalid.isPresent()) {
            return StateMachine.failed(s, invalid.get());
        } else if (operation instanceof Create create) {
            return create(s, create);
        } else if (operation instanceof Delete delete) {
            return delete(s, delete);
        } else if (operation instanceof SetData set) {
            return setData(s, set);
        } else if (operation instanceof SetAcl set) {
            return setAcl(s, set);
        } else if (operation instanceof Check check) {
            return check(s, check);
        }
        return remembering().multi(s, (Multi) operation);
    }

    private Applied multi(State s, Multi multi) {
        State t = s;
        List<Answer> answers = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        for (Operation operation : multi.operations()) {
            Applied applied = execute(t, operation);
            if (applied.outcome().answer() instanceof Failed failed) {
                return new Applied(
                        s,
                        Outcome.of(notDone(
                                answers.size(), failed, multi.operations().size())));
            }
            t = applied.state();
            answers.add(applied.outcome().answer());
            changes.addAll(applied.outcome().changes());
        }
        return new Applied(t, new Outcome(new Answers(List.copyOf(answers)), List.copyOf(changes)));
    }

    /** The answers if the operation at this index has failed. */
    private static Answers notDone(int index, Failed failed, int count) {
        List<Answer> answers = new ArrayList<>(Collections.nCopies(index, new Failed(ErrorCode.OK)));
        answers.add(failed);
        answers.addAll(Collections.nCopies(count - index - 1, new Failed(ErrorCode.RUNTIME_INCONSISTENCY)));
        return new Answers(List.copyOf(answers));
    }

    // ---------------------------------------------------------------------------------------------------------------

    private List<Acl> resolved(List<Acl> acl) {
        return Acl.resolve(acl, write.identities()).orElseThrow();
    }

    /** Versions have 32 bits on the wire, so they wrap around. Like ZooKeeper, skips the number that means "any". */
    private static int next(int version) {
        return version + 1 == Operation.ANY_VERSION ? 0 : version + 1;
    }

    private boolean allows(Node node, int permission) {
        return grants.test(node.content().acl(), permission);
    }

    /** Why the client may not do something with a znode. */
    private Optional<ErrorCode> refusal(Optional<Node> node, int permission) {
        if (node.isEmpty()) {
            return Optional.of(ErrorCode.NO_NODE);
        }
        return allows(node.get(), permission) ? Optional.empty() : Optional.of(ErrorCode.NO_AUTH);
    }

    private static Optional<ErrorCode> conflict(int expected, int actual) {
        return matches(expected, actual) ? Optional.empty() : Optional.of(ErrorCode.BAD_VERSION);
    }

    private static boolean matches(int expected, int actual) {
        return expected == Operation.ANY_VERSION || expected == actual;
    }

    private static Stat stat(State s, String path) {
        return s.tree().get(path).orElseThrow().stat();
    }

    private static Applied changed(State s, String path, Node node, Change... changes) {
        return new Applied(s.with(s.tree().with(path, node)), Outcome.of(new Changed(node.stat()), changes));
    }
}
