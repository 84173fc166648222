package dev.quorate.server.net;

import dev.quorate.core.NodeId;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loaded files of {@link Tls}, for connections in both directions. Uses TLS 1.3 of the JDK. When the files change,
 * new connections use the new ones, and open connections continue.
 */
public final class TlsContext {
    private static final Logger LOG = LoggerFactory.getLogger(TlsContext.class);
    private static final long LOOK_SECONDS = 2;

    /** The signature algorithm for each kind of key. Used to check that the key belongs to the certificate. */
    private static final Map<String, String> SIGNATURES =
            Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA", "EdDSA", "EdDSA");

    private static final Pattern PRIVATE_KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]*)-----END PRIVATE KEY-----");

    private final Tls files;
    private final Optional<NodeId> owner;
    private List<Object> versions;

    /** The files whose failure was logged. They are tried again, because a new permission makes no new version. */
    private List<Object> reported = List.of();

    private volatile Loaded loaded;

    private record Loaded(SslContext server, SslContext client, CertificateIdentity own) {}

    /** @param owner the node that the certificate must belong to; empty if any will do */
    public TlsContext(Tls files, Optional<NodeId> owner) throws IOException {
        this.files = files;
        this.owner = owner;
        versions = versions();
        loaded = load(files, owner);
        if (owner.isPresent() && own().isExpired()) {
            // Not fatal, because this clock may be wrong. If it is right, other nodes refuse the certificate anyway.
            LOG.error(
                    "{}: this certificate expired on {}; other nodes will refuse it",
                    files.certificate(),
                    own().until());
        }
    }

    /** Looks at the files now and then, until the group is shut down. */
    public void renewWith(EventLoopGroup group) {
        // Not on the group's threads, because the disk may hang.
        var thread = Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("quorate-certificates", true));
        Future<?> unused = thread.scheduleWithFixedDelay(this::renew, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
        unused = group.terminationFuture().addListener(ended -> thread.shutdownNow());
    }

    private void renew() {
        List<Object> now = versions();
        if (now.equals(versions)) {
            return;
        }

        try {
            Loaded renewed = load(files, owner);
            if (renewed.own().isExpired()) {
                throw new IOException(files.certificate() + ": this certificate expired on "
                        + renewed.own().until());
            }
            loaded = renewed;
            versions = now;
            LOG.info(
                    "{}: was renewed; new connections use it; it expires on {}",
                    files.certificate(),
                    renewed.own().until());
        } catch (IOException | RuntimeException e) {
            if (!now.equals(reported)) {
                reported = now;
                LOG.error(
                        "kept the old certificate, which expires on {}, because the new files cannot be used: {}",
                        own().until(),
                        e.getMessage());
            }
        }
    }

    /** Differs if one of the files was written or replaced. */
    private List<Object> versions() {
        List<Object> versions = new ArrayList<>();
        for (Path file : List.of(files.authority(), files.certificate(), files.key())) {
            try {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                versions.add(List.of(found.lastModifiedTime(), found.size(), String.valueOf(found.fileKey())));
            } catch (IOException e) {
                versions.add("cannot be read");
            }
        }
        return versions;
    }

    private static Loaded load(Tls files, Optional<NodeId> owner) throws IOException {
        List<X509Certificate> authority = certificates(files.authority());
        List<X509Certificate> chain = certificates(files.certificate());
        PrivateKey key = key(files.key());
        if (!matches(chain.get(0), key)) {
            throw new IOException(files.key() + ": not the key of the certificate " + files.certificate());
        }
        CertificateIdentity own = CertificateIdentity.of(chain.get(0));
        if (owner.isPresent() && !own.isNode(owner.get())) {
            throw new IOException(
                    files.certificate() + ": expected the certificate of node " + owner.get() + ", found " + own);
        }
        try {
            return new Loaded(
                    SslContextBuilder.forServer(key, chain)
                            .trustManager(authority)
                            .clientAuth(ClientAuth.REQUIRE)
                            .sslProvider(SslProvider.JDK)
                            .protocols("TLSv1.3")
                            .build(),
                    // Nodes are identified by the name in their certificate, not by their host name.
                    SslContextBuilder.forClient()
                            .keyManager(key, chain)
                            .trustManager(authority)
                            .endpointIdentificationAlgorithm(null)
                            .sslProvider(SslProvider.JDK)
                            .protocols("TLSv1.3")
                            .build(),
                    own);
        } catch (SSLException e) {
            throw new IOException(files.certificate() + ": " + e.getMessage(), e);
        }
    }

    /** The owner of this side's certificate. */
    CertificateIdentity own() {
        return loaded.own();
    }

    /** Agrees to HTTP/2, because clients of gRPC demand that in the handshake. */
    public SslHandler acceptor(Channel channel, Duration handshake) {
        SslHandler handler = new SslHandler(loaded.server().newEngine(channel.alloc()));
        return configure(handler, handshake, "http/1.1", "h2");
    }

    public SslHandler dialler(Channel channel, Duration handshake, String... protocols) {
        return configure(new SslHandler(loaded.client().newEngine(channel.alloc())), handshake, protocols);
    }

    /** The owner of the certificate at the other end of a channel. Empty without TLS. */
    public static Optional<CertificateIdentity> identity(Channel channel) throws SSLPeerUnverifiedException {
        return certificate(channel).map(CertificateIdentity::of);
    }

    /**
     * The certificate at the other end of a channel. Empty without TLS.
     *
     * @throws SSLPeerUnverifiedException if the other side has no certificate
     */
    public static Optional<X509Certificate> certificate(Channel channel) throws SSLPeerUnverifiedException {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        return handler == null
                ? Optional.empty()
                : Optional.of((X509Certificate) handler.engine().getSession().getPeerCertificates()[0]);
    }

    private static SslHandler configure(SslHandler handler, Duration handshake, String... protocols) {
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        handler.engine().setSSLParameters(parameters);
        handler.setHandshakeTimeoutMillis(handshake.toMillis());
        return handler;
    }

    private static List<X509Certificate> certificates(Path file) throws IOException {
        try {
            InputStream in = new ByteArrayInputStream(read(file));
            Collection<? extends Certificate> found =
                    CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (found.isEmpty()) {
                throw new IOException(file + ": contains no certificate");
            }
            return found.stream().map(X509Certificate.class::cast).toList();
        } catch (CertificateException e) {
            throw new IOException(file + ": contains no certificate that can be read: " + e.getMessage(), e);
        }
    }

    private static byte[] read(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IOException(file + ": cannot be read: " + e.getClass().getSimpleName(), e);
        }
    }

    private static PrivateKey key(Path file) throws IOException {
        Matcher block = PRIVATE_KEY.matcher(new String(read(file), StandardCharsets.US_ASCII));
        String encoded = block.find() ? block.group(1) : "";
        for (String algorithm : SIGNATURES.keySet()) {
            try {
                return KeyFactory.getInstance(algorithm)
                        .generatePrivate(
                                new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(encoded)));
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                // Not a key of this algorithm.
            }
        }
        throw new IOException(
                file + ": contains no private key that can be read (expected PEM, PKCS#8, not encrypted)");
    }

    private static boolean matches(X509Certificate certificate, PrivateKey key) {
        try {
            byte[] data = {1, 2, 3};
            String algorithm = SIGNATURES.getOrDefault(key.getAlgorithm(), key.getAlgorithm());
            Signature signer = Signature.getInstance(algorithm);
            signer.initSign(key);
            signer.update(data);
            byte[] signature = signer.sign();
            signer.initVerify(certificate.getPublicKey());
            signer.update(data);
            return signer.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
