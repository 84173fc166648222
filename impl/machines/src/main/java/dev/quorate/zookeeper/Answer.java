package dev.quorate.zookeeper;

import java.util.List;
import java.util.Optional;

/** The answer to a transaction or to a read. */
public sealed interface Answer {
    /**
     * The session has a new connection.
     *
     * @param connection the zxid that connected it; later writes of this connection need it
     * @param timeout the session's timeout in milliseconds
     */
    record Connected(long session, String password, long connection, int timeout) implements Answer {}

    /** The session has ended, and its ephemeral znodes are deleted. */
    record Closed() implements Answer {}

    record Created(String path, Stat stat) implements Answer {}

    record Deleted() implements Answer {}

    /** The data or the access control list of a znode has changed. */
    record Changed(Stat stat) implements Answer {}

    record Checked() implements Answer {}

    /**
     * The answers to several operations. If one has failed, none has taken effect. Then each answer is a {@link Failed}:
     * {@link ErrorCode#OK} before the operation that failed, and {@link ErrorCode#RUNTIME_INCONSISTENCY} after it.
     */
    record Answers(List<Answer> answers) implements Answer {}

    /** Nothing has changed. */
    record Failed(ErrorCode error) implements Answer {}

    /**
     * The transaction has not taken effect now, and nobody waits for an answer. Either it had taken effect before, or an
     * earlier write of the same connection is missing, or it concerns no client.
     */
    record Ignored() implements Answer {}

    record Data(Optional<String> data, Stat stat) implements Answer {}

    /** The znode exists. */
    record Exists(Stat stat) implements Answer {}

    /**
     * The names of a znode's children.
     *
     * @param names sorted
     */
    record Children(List<String> names, Stat stat) implements Answer {}

    record Acls(List<Acl> acl, Stat stat) implements Answer {}

    record Paths(List<String> paths) implements Answer {}

    record Count(int number) implements Answer {}
}
