package dev.quorate.server.cli;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of the commands that read and write keys. */
final class KeyOptions {
    private KeyOptions() {}

    /** The request of {@code get}. */
    static final class Get {
        @Mixin
        private ClientKeys keys;

        @Option(names = "--limit", paramLabel = "N", description = "At most this many keys.")
        private long limit;

        @Option(names = "--rev", paramLabel = "REVISION", description = "As the keys were at this revision.")
        private long revision;

        @Option(
                names = "--consistency",
                defaultValue = "l",
                description = "l: the latest value. s: what the server has, which may be out of date. Default: l.")
        private Consistency consistency;

        @Option(names = "--keys-only", description = "Leave out the values.")
        private boolean isWithoutValues;

        @Option(names = "--print-value-only", description = "Print only the values.")
        private boolean isWithoutKeys;

        private enum Consistency {
            L,
            S
        }

        boolean isWithoutKeys() {
            return isWithoutKeys;
        }

        RangeRequest request() {
            return RangeRequest.newBuilder()
                    .setKey(keys.first())
                    .setRangeEnd(keys.end())
                    .setLimit(limit)
                    .setRevision(revision)
                    .setSerializable(consistency == Consistency.S)
                    .setKeysOnly(isWithoutValues)
                    .build();
        }
    }

    /** The request of {@code put}. */
    static final class Put {
        @Parameters(index = "0", paramLabel = "KEY")
        private String key;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "VALUE",
                description = "The value. Without it, standard input is read.")
        private String value;

        @Option(names = "--prev-kv", description = "Print the key as it was before.")
        private boolean isPreviousWanted;

        /** Whether the value is on standard input. */
        boolean needsInput() {
            return value == null;
        }

        PutRequest request(ByteString input) {
            return PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(value == null ? input : ByteString.copyFromUtf8(value))
                    .setPrevKv(isPreviousWanted)
                    .build();
        }
    }

    /** The request of {@code del}. */
    static final class Delete {
        @Mixin
        private ClientKeys keys;

        @Option(names = "--prev-kv", description = "Print the deleted keys.")
        private boolean isPreviousWanted;

        DeleteRangeRequest request() {
            return DeleteRangeRequest.newBuilder()
                    .setKey(keys.first())
                    .setRangeEnd(keys.end())
                    .setPrevKv(isPreviousWanted)
                    .build();
        }
    }
}
