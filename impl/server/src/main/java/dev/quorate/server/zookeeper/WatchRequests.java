package dev.quorate.server.zookeeper;

import dev.quorate.zookeeper.ErrorCode;
import dev.quorate.zookeeper.Watches;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.ErrorResponse;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;

/** The requests that only concern a client's watches. Like {@link ReadRequests}, they are answered by this server. */
record WatchRequests(FrontEnd frontEnd, SessionClient client) {
    /** The event of a watch that fires when its client returns does not say when the change was. */
    private static final long UNKNOWN_ZXID = -1;

    /**
     * Reads a request from a packet. The result answers it.
     *
     * @throws IOException if the packet does not contain such a request
     */
    Supplier<ReplyBody> read(OpCode code, ByteBuf packet) throws IOException {
        return switch (code) {
            case ADD_WATCH -> {
                AddWatchRequest add = Packets.read(packet, new AddWatchRequest());
                String path = Packets.path(add.getPath());
                Watches.Type type = persistent(add.getMode());
                yield () -> {
                    frontEnd.watch(client, path, type);
                    return ReplyBody.of(new ErrorResponse(ErrorCode.OK.number()));
                };
            }
            case CHECK_WATCHES, REMOVE_WATCHES -> {
                // These requests have the same fields.
                CheckWatchesRequest check = Packets.read(packet, new CheckWatchesRequest());
                String path = check.getPath();
                List<Watches.Type> types = types(check.getType());
                yield () -> path != null && frontEnd.find(client, path, types, code == OpCode.REMOVE_WATCHES)
                        ? ReplyBody.of()
                        : ReplyBody.failed(ErrorCode.NO_WATCHER);
            }
            case SET_WATCHES, SET_WATCHES2 -> {
                SetWatches2 set = code == OpCode.SET_WATCHES2
                        ? Packets.read(packet, new SetWatches2())
                        : complete(Packets.read(packet, new SetWatches()));
                List<String> data = paths(set.getDataWatches());
                List<String> absent = paths(set.getExistWatches());
                List<String> children = paths(set.getChildWatches());
                List<String> persistent = paths(set.getPersistentWatches());
                List<String> recursive = paths(set.getPersistentRecursiveWatches());
                yield () -> {
                    persistent.forEach(path -> frontEnd.watch(client, path, Watches.Type.PERSISTENT));
                    recursive.forEach(path -> frontEnd.watch(client, path, Watches.Type.RECURSIVE));
                    frontEnd.resume(client, set.getRelativeZxid(), data, absent, children)
                            .forEach(missed -> client.notify(missed, UNKNOWN_ZXID));

                    return ReplyBody.of()
                            .withZxid(Math.min(
                                    set.getRelativeZxid(),
                                    frontEnd.state().orElseThrow().zxid()));
                };
            }
            default -> throw new IOException(code + " does not concern watches");
        };
    }

    /** Older clients have no persistent watches. */
    private static SetWatches2 complete(SetWatches old) {
        return new SetWatches2(
                old.getRelativeZxid(), old.getDataWatches(), old.getExistWatches(), old.getChildWatches(), null, null);
    }

    private static Watches.Type persistent(int mode) throws IOException {
        return switch (mode) {
            case 0 -> Watches.Type.PERSISTENT;
            case 1 -> Watches.Type.RECURSIVE;
            default -> throw new IOException("unknown kind of watch " + mode);
        };
    }

    private static List<Watches.Type> types(int number) throws IOException {
        return switch (number) {
            case 1 -> List.of(Watches.Type.CHILDREN);
            case 2 -> List.of(Watches.Type.DATA);
            case 3 -> List.of(Watches.Type.values());
            case 4 -> List.of(Watches.Type.PERSISTENT);
            case 5 -> List.of(Watches.Type.RECURSIVE);
            default -> throw new IOException("unknown kind of watch " + number);
        };
    }

    private static List<String> paths(List<String> paths) throws IOException {
        List<String> checked = new ArrayList<>();
        for (String path : Optional.ofNullable(paths).orElse(List.of())) {
            checked.add(Packets.path(path));
        }
        return checked;
    }
}
