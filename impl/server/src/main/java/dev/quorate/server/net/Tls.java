package dev.quorate.server.net;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files for mutual TLS, in which both sides have a certificate from the same authority. All are PEM files.
 *
 * <p>A node's certificate contains the node's id as common name or DNS name, and has the extended key usages serverAuth
 * and clientAuth. A client's has only clientAuth. docs/operations.md shows how to create such files.
 *
 * @param authority the authority's certificate, or several
 * @param certificate this side's certificate, followed by intermediate ones if there are any
 * @param key the private key of this certificate, as PKCS#8 and not encrypted
 */
public record Tls(Path authority, Path certificate, Path key) {
    /**
     * Reads and checks the files, if there are any.
     *
     * @throws IOException if one cannot be used; the message says which and why
     */
    public static Optional<TlsContext> load(Optional<Tls> files) throws IOException {
        return files.isEmpty() ? Optional.empty() : Optional.of(new TlsContext(files.get(), Optional.empty()));
    }
}
