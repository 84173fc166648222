package dev.quorate.server.cli;

import com.google.protobuf.ByteString;
import dev.quorate.server.client.EtcdClient;
import dev.quorate.server.client.EtcdMethod;
import io.etcd.jetcd.api.CompactionRequest;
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

    @Command(mixinStandardHelpOptions = true, description = "Print keys and values, each on a line of its own.")
    int get(@Mixin KeyOptions.Get get) {
        return options.with(
                client -> ClientOutput.print(client.await(EtcdMethod.RANGE, get.request()), get.isWithoutKeys()));
    }

    @Command(mixinStandardHelpOptions = true, description = "Set a key.")
    int put(@Mixin KeyOptions.Put put) {
        ByteString input = put.needsInput() ? input() : ByteString.EMPTY;
        return options.with(client -> ClientOutput.print(client.await(EtcdMethod.PUT, put.request(input))));
    }

    private static ByteString input() {
        try {
            return ByteString.readFrom(System.in);
        } catch (IOException e) {
            throw new UsageException("standard input: " + e.getMessage(), e);
        }
    }

    @Command(mixinStandardHelpOptions = true, description = "Delete keys, and print how many there were.")
    int del(@Mixin KeyOptions.Delete delete) {
        return options.with(client -> ClientOutput.print(client.await(EtcdMethod.DELETE, delete.request())));
    }

    @Command(mixinStandardHelpOptions = true, description = "Print changes until Ctrl-C.")
    int watch(
            @Mixin ClientKeys keys,
            @Option(names = "--rev", paramLabel = "REVISION", description = "Begin with the changes of this revision.")
                    long revision,
            @Option(names = "--prev-kv", description = "Print the keys as they were before, too.") boolean previous,
            @Option(names = "--count", paramLabel = "N", description = "Stop after N changes.") Long count) {
        WatchPrinter watch = new WatchPrinter(keys, previous, revision, count == null ? Long.MAX_VALUE : count);
        return options.with(watch::run);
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
