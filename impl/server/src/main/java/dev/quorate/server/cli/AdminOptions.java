package dev.quorate.server.cli;

import static dev.quorate.server.storage.DiskException.LOST_MAJORITY;
import static java.util.Objects.requireNonNull;

import dev.quorate.server.UsageException;
import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.admin.Connector;
import dev.quorate.server.admin.NoAnswerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that manage a running cluster. */
final class AdminOptions {

    private static final Duration ANSWER = Duration.ofSeconds(10);

    @Option(
            names = "--cluster",
            paramLabel = "HOST:PORT,...",
            defaultValue = "${env:QUORATE_CLUSTER:-" + ClusterInputs.LOCAL + "}",
            description = "Servers to connect to. Default: $QUORATE_CLUSTER, or those of `quorate serve --local 3`.")
    @SuppressWarnings("NullAway.Init") // picocli sets the default.
    private String cluster;

    @Option(
            names = "--name",
            defaultValue = "${env:QUORATE_NAME:-quorate}",
            description = "The cluster's name. Default: $QUORATE_NAME, or quorate.")
    @SuppressWarnings("NullAway.Init") // picocli sets the default.
    private String name;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for an answer, and for a whole change of the members."
                    + " Default: 10s for an answer, and no limit for a change.")
    private @Nullable String timeout;

    @Option(
            names = "--superuser",
            paramLabel = "USER:PASSWORD",
            defaultValue = "${env:QUORATE_SUPERUSER}",
            description =
                    "For changes and backups, if the servers have --zookeeper-superuser. Default: $QUORATE_SUPERUSER.")
    private @Nullable String superuser;

    @Mixin
    private TlsOptions tls;

    List<InetSocketAddress> servers() {
        return ClusterInputs.servers("--cluster", cluster);
    }

    /** The timeout, if the user has set one. */
    Optional<Duration> timeout() {
        return Optional.ofNullable(timeout).map(ClusterInputs::timeout);
    }

    /** Runs an action with a client, and returns the exit status. */
    int with(ToIntFunction<AdminClient> action) {
        Map<String, String> headers = superuser == null ? Map.of() : Map.of(Connector.SUPERUSER, superuser);
        try (AdminClient client = AdminClient.open(
                servers(), name, tls.files(), headers, timeout().orElse(ANSWER))) {
            return action.applyAsInt(client);
        } catch (UncheckedIOException e) {
            String why = requireNonNull(e.getMessage());
            throw new NoAnswerException(why.contains(LOST_MAJORITY) ? why : why + ". " + LOST_MAJORITY);
        } catch (IOException | IllegalArgumentException | UnsupportedOperationException e) {
            throw new UsageException(e);
        }
    }
}
