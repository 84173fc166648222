package dev.quorate.server.net;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.CodecException;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Describes connection failures in one line that tells a person what to do. */
public final class ConnectionErrors {
    private static final int CHARACTERS = 250;
    private static final int CAUSES = 20;
    private static final List<String> ALERTS = List.of(
            "certificate_expired", "certificate_unknown", "unknown_ca", "bad_certificate", "certificate_revoked");

    private ConnectionErrors() {}

    /** Whether a failure is a bug in this process, and not a problem of the network. */
    public static boolean isFault(Throwable failure) {
        return !(failure instanceof IOException) && !(failure instanceof CodecException);
    }

    /** Describes the failure of an established connection, or of one without TLS. */
    public static String of(Throwable failure) {
        return of(failure, Optional.empty());
    }

    /** Describes the failure of a connection that is being set up, with or without TLS. */
    public static String of(Throwable failure, Optional<TlsContext> tls) {
        if (find(failure, NotSslRecordException.class).isPresent()) {
            return "the other side does not speak TLS";
        } else if (tls.isPresent() && find(failure, SSLException.class).isPresent()) {
            return ofTls(failure, tls.get().own());
        } else if (failure instanceof UnknownHostException) {
            return "unknown host";
        } else if (failure instanceof ConnectTimeoutException) {
            return "no response";
        } else if (failure instanceof ConnectException) {
            return "connection refused";
        } else if (failure instanceof ClosedChannelException) {
            return "the connection was closed";
        } else if (failure instanceof IOException && failure.getMessage() != null) {
            return Printable.of(failure.getMessage(), CHARACTERS);
        }
        return Printable.of(failure.toString(), CHARACTERS);
    }

    private static String ofTls(Throwable failure, CertificateIdentity own) {
        Optional<CertPathValidatorException> path = find(failure, CertPathValidatorException.class);
        if (find(failure, CertificateExpiredException.class).isPresent()) {
            return "TLS: the other side's certificate has expired";
        } else if (find(failure, CertificateNotYetValidException.class).isPresent()) {
            return "TLS: the other side's certificate is not valid yet; check the clocks";
        } else if (path.isPresent()
                || find(failure, CertPathBuilderException.class).isPresent()) {
            return "TLS: the other side's certificate was issued by another authority";
        }
        String message =
                String.valueOf(find(failure, SSLException.class).orElseThrow().getMessage());
        // The alert depends on the Java version of the other side. An expired certificate may be reported as unknown.
        if (ALERTS.stream().anyMatch(message::contains)) {
            return own.isExpired()
                    ? "TLS: the other side rejected this side's certificate, which expired on " + own.until()
                    : "TLS: the other side rejected this side's certificate";
        }
        return "TLS: " + Printable.of(message, CHARACTERS).toLowerCase(Locale.ROOT);
    }

    private static <T extends Throwable> Optional<T> find(Throwable failure, Class<T> kind) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES)
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }
}
