package dev.quorate.server.cli;

import dev.quorate.server.UsageException;
import dev.quorate.server.net.Tls;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options for TLS, of servers and clients. */
final class TlsOptions {
    @Option(
            scope = ScopeType.INHERIT,
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "Certificate of the authority (PEM).")
    private @Nullable Path authority;

    @Option(
            scope = ScopeType.INHERIT,
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "Certificate to present to others (PEM).")
    private @Nullable Path certificate;

    @Option(
            scope = ScopeType.INHERIT,
            names = "--tls-key",
            paramLabel = "FILE",
            description = "Private key of that certificate (PEM).")
    private @Nullable Path key;

    /** The files; empty if there are none. Either all options or none must be given. */
    Optional<Tls> files() {
        if (authority == null && certificate == null && key == null) {
            return Optional.empty();
        } else if (authority == null || certificate == null || key == null) {
            throw new UsageException("TLS needs all three: --tls-ca, --tls-cert and --tls-key;"
                    + " docs/operations.md shows how to create these files");
        }
        return Optional.of(new Tls(authority, certificate, key));
    }
}
