package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.zookeeper.Operation;

/** A request of a client. If {@code watch} is true, the server reports the next change once. */
public sealed interface Request {
    record Write(Operation operation) implements Request {}

    record GetData(String path, boolean watch) implements Request {}

    record Exists(String path, boolean watch) implements Request {}

    record GetChildren(String path, boolean watch) implements Request {}

    /** Adds a persistent recursive watch. The answer is {@link dev.quorate.zookeeper.Answer.Checked}. */
    record WatchTree(String path) implements Request {}

    /** The server must catch up with the leader. The answer is {@link dev.quorate.zookeeper.Answer.Checked}. */
    record Sync() implements Request {}

    /** Ends the session. */
    record Close() implements Request {}

    /** Whether the request takes a zxid of its own if it succeeds. */
    default boolean writes() {
        return this instanceof Write || this instanceof Close;
    }
}
