package dev.quorate.server.cli;

import com.google.protobuf.ByteString;
import dev.quorate.server.UsageException;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads and changes the keys of a running cluster. */
@Command(
        name = "client",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = {
            "Read, change and watch the keys of a running cluster. The cluster may also be one of etcd.",
            "Commands and output are those of etcdctl. For transactions and leases, use etcdctl itself."
        },
        footer = {
            "",
            "Exit status: 0 done; 1 refused by the server; 2 bad usage or bad input;",
            "3 no answer, or the outcome is unknown."
        })
final class ClientCommand {
    @Mixin
    private ClientOptions options;

    enum Consistency {
        L,
        S
    }

    @Command(mixinStandardHelpOptions = true, description = "Print keys and values, each on a line of its own.")
    int get(
            @Mixin ClientKeys keys,
            @Option(names = "--limit", paramLabel = "N", description = "At most this many keys.") long limit,
            @Option(names = "--rev", paramLabel = "REVISION", description = "As the keys were at this revision.")
                    long revision,
            @Option(
                            names = "--consistency",
                            paramLabel = "l|s",
                            defaultValue = "l",
                            description =
                                    "l: the latest value. s: what the server has, which may be out of date. Default: l.")
                    Consistency consistency,
            @Option(names = "--keys-only", description = "Leave out the values.") boolean isWithoutValues,
            @Option(names = "--print-value-only", description = "Print only the values.") boolean isWithoutKeys) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(keys.first())
                .setRangeEnd(keys.end())
                .setLimit(limit)
                .setRevision(revision)
                .setSerializable(consistency == Consistency.S)
                .setKeysOnly(isWithoutValues)
                .build();
        return options.with(client -> ClientOutput.print(client.await(EtcdMethod.RANGE, request), isWithoutKeys));
    }

    @Command(mixinStandardHelpOptions = true, description = "Set a key.")
    int put(
            @Parameters(index = "0", paramLabel = "KEY") String key,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "VALUE",
                            description = "The value. Without it, standard input is read.")
                    String value,
            @Option(names = "--prev-kv", description = "Print the key as it was before.") boolean previous) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(value == null ? input() : ByteString.copyFromUtf8(value))
                .setPrevKv(previous)
                .build();
        return options.with(client -> ClientOutput.print(client.await(EtcdMethod.PUT, request)));
    }

    private static ByteString input() {
        try {
            return ByteString.readFrom(System.in);
        } catch (IOException e) {
            throw new UsageException("standard input: " + e.getMessage(), e);
        }
    }

    @Command(mixinStandardHelpOptions = true, description = "Delete keys, and print how many there were.")
    int del(
            @Mixin ClientKeys keys,
            @Option(names = "--prev-kv", description = "Print the deleted keys.") boolean previous) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(keys.first())
                .setRangeEnd(keys.end())
                .setPrevKv(previous)
                .build();
        return options.with(client -> ClientOutput.print(client.await(EtcdMethod.DELETE, request)));
    }

    @Command(mixinStandardHelpOptions = true, description = "Print changes until Ctrl-C.")
    int watch(
            @Mixin ClientKeys keys,
            @Option(names = "--rev", paramLabel = "REVISION", description = "Begin with the changes of this revision.")
                    long revision,
            @Option(names = "--prev-kv", description = "Print the keys as they were before, too.") boolean previous,
            @Option(names = "--count", paramLabel = "N", description = "Stop after N changes.") Long count) {
        WatchPrinter watch = new WatchPrinter(keys, previous, revision, count == null ? Long.MAX_VALUE : count);
        return options.with(client -> {
            // A watch reconnects for ever. This read fails if no server answers at the start, and says why.
            latest(client);
            watch.run(client);
        });
    }

    @Command(mixinStandardHelpOptions = true, description = "Forget how keys were before a revision.")
    int compaction(
            @Parameters(paramLabel = "REVISION", arity = "0..1", description = "Default: the latest one.")
                    Long revision) {
        return options.with(client -> {
            long from = revision == null ? latest(client) : revision;
            client.await(
                    EtcdMethod.COMPACT,
                    CompactionRequest.newBuilder().setRevision(from).build());
            System.out.println("compacted revision " + from);
        });
    }

    private static long latest(EtcdClient client) {
        ByteString any = ByteString.copyFromUtf8("any");
        return client.await(
                        EtcdMethod.RANGE, RangeRequest.newBuilder().setKey(any).build())
                .getHeader()
                .getRevision();
    }
}
