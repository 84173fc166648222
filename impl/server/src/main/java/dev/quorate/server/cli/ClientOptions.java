package dev.quorate.server.cli;

import dev.quorate.server.UsageException;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.grpc.CallException;
import dev.quorate.server.grpc.CallException.Outcome;
import java.io.IOException;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Where `quorate client` connects to. */
final class ClientOptions {
    /** The usual port of etcd. */
    static final int FIRST_PORT = 2379;

    /** The servers of {@code serve --local 3}. */
    static final String LOCAL = "127.0.0.1:2379,127.0.0.1:2380,127.0.0.1:2381";

    @Option(
            scope = ScopeType.INHERIT,
            names = "--endpoints",
            paramLabel = "HOST:PORT,...",
            defaultValue = "${env:QUORATE_ENDPOINTS:-" + LOCAL + "}",
            description =
                    "Where the servers listen for clients. Default: $QUORATE_ENDPOINTS, or those of `quorate serve"
                            + " --local 3`.")
    @SuppressWarnings("NullAway.Init") // picocli sets the default.
    private String endpoints;

    @Option(
            scope = ScopeType.INHERIT,
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to wait for an answer. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // picocli sets the default.
    private String timeout;

    @Mixin
    private TlsOptions tls;

    /** Runs an action with a client, and returns the exit status. */
    int with(Consumer<EtcdClient> action) {
        try (EtcdClient client = EtcdClient.open(
                ClusterInputs.servers("--endpoints", endpoints), tls.files(), ClusterInputs.timeout(timeout))) {
            action.accept(client);
            if (System.out.checkError()) {
                System.err.println("cannot write the answer to standard output");
                return ServerCommands.UNDECIDED;
            }
            return 0;
        } catch (IOException e) {
            throw new UsageException(e);
        } catch (CallException e) {
            System.err.println(e.getMessage());
            return e.outcome() == Outcome.REFUSED ? ServerCommands.FAILED : ServerCommands.UNDECIDED;
        }
    }
}
