package dev.quorate.server.cli;

import com.google.protobuf.ByteString;
import dev.quorate.server.UsageException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The keys that a command of `quorate client` is about: one, or a range. */
final class ClientKeys {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final byte LAST = (byte) 0xFF;

    @Parameters(index = "0", paramLabel = "KEY", description = "The key, or the first one.")
    @SuppressWarnings("NullAway.Init") // picocli requires it.
    private String key;

    @Parameters(index = "1", arity = "0..1", paramLabel = "END", description = "All keys before this one.")
    private @Nullable String end;

    @Option(names = "--prefix", description = "All keys that start with KEY.")
    private boolean isPrefix;

    @Option(names = "--from-key", description = "KEY, and all keys after it.")
    private boolean isStart;

    /** The first key. Like etcd, the server takes a zero byte for the start of all keys. */
    ByteString first() {
        boolean isRange = isPrefix || isStart;
        return key.isEmpty() && isRange ? ZERO : ByteString.copyFromUtf8(key);
    }

    /** The end of the range in etcd's encoding: empty for one key, and a zero byte for no end. */
    ByteString end() {
        if ((end == null ? 0 : 1) + (isPrefix ? 1 : 0) + (isStart ? 1 : 0) > 1) {
            throw new UsageException("expected at most one of END, --prefix and --from-key");
        } else if (end != null) {
            return ByteString.copyFromUtf8(end);
        } else if (isPrefix) {
            return after(ByteString.copyFromUtf8(key));
        }
        return isStart ? ZERO : ByteString.EMPTY;
    }

    /** The first key after all that start with a prefix. */
    private static ByteString after(ByteString prefix) {
        int last = prefix.size() - 1;
        while (last >= 0 && prefix.byteAt(last) == LAST) {
            last--;
        }
        return last < 0
                ? ZERO
                : prefix.substring(0, last).concat(ByteString.copyFrom(new byte[] {(byte) (prefix.byteAt(last) + 1)}));
    }
}
