package dev.quorate.zookeeper;

import dev.quorate.zookeeper.Operation.Check;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetAcl;
import dev.quorate.zookeeper.Operation.SetData;
import java.util.List;
import java.util.Optional;

/** Finds operations that fail with the same error, whatever the tree is. */
public final class RequestValidation {
    /** The longest time to live that ZooKeeper can store: 40 bits. */
    private static final long MAX_TIME_TO_LIVE = (1L << 40) - 1;

    private RequestValidation() {}

    /**
     * The error in an operation. A multi has none: its answer names the first part that fails, and that depends on the
     * tree.
     */
    public static Optional<ErrorCode> error(Operation operation, List<Identity> client) {
        return switch (operation) {
            case Create create -> {
                boolean validTime = create.mode().hasTimeToLive()
                        ? create.timeToLive() > 0 && create.timeToLive() <= MAX_TIME_TO_LIVE
                        : create.timeToLive() < 0;
                yield arguments(validTime && hasParent(create.path())).or(() -> acl(create.acl(), client));
            }
            case Delete delete -> arguments(hasParent(delete.path()) && !State.SPECIAL.contains(delete.path()));
            case SetData set -> arguments(Path.isValid(set.path()));
            case SetAcl set -> arguments(Path.isValid(set.path())).or(() -> acl(set.acl(), client));
            case Check check -> arguments(Path.isValid(check.path()));
            case Multi _ -> Optional.empty();
        };
    }

    /** Whether an operation may make the tree larger. */
    public static boolean needsSpace(Operation operation) {
        return operation instanceof Operation.Multi multi
                ? multi.operations().stream().anyMatch(RequestValidation::needsSpace)
                : !(operation instanceof Delete || operation instanceof Check);
    }

    private static Optional<ErrorCode> arguments(boolean valid) {
        return valid ? Optional.empty() : Optional.of(ErrorCode.BAD_ARGUMENTS);
    }

    private static Optional<ErrorCode> acl(List<Acl> list, List<Identity> client) {
        return Acl.resolve(list, client).isPresent() ? Optional.empty() : Optional.of(ErrorCode.INVALID_ACL);
    }

    private static boolean hasParent(String path) {
        return path.indexOf('/') >= 0 && path.indexOf('\0') < 0;
    }
}
