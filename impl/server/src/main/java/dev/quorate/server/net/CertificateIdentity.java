package dev.quorate.server.net;

import dev.quorate.core.NodeId;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * The owner of a certificate. A node's certificate has the extended key usages serverAuth and clientAuth, because a
 * node is both. It contains the node's id as its common name or as a DNS name. A client's certificate has only
 * clientAuth, and any name. So a client cannot pose as a node, even with a node's name. TLS has already checked that
 * our authority issued the certificate and that it has not expired.
 *
 * @param names the common names and DNS names
 * @param server whether the certificate has the usage serverAuth
 * @param operator whether its subject has the organizational unit {@code operator}
 * @param until when it expires
 */
public record CertificateIdentity(Set<String> names, boolean server, boolean operator, Instant until) {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final int DNS_NAME = 2;

    static CertificateIdentity of(X509Certificate certificate) {
        Set<String> names = new LinkedHashSet<>(subject(certificate, "CN"));
        boolean server = false;
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> alternative : alternatives == null ? List.<List<?>>of() : alternatives) {
                if (alternative.get(0).equals(DNS_NAME)) {
                    names.add((String) alternative.get(1));
                }
            }
            List<String> usages = certificate.getExtendedKeyUsage();
            server = usages != null && usages.contains(SERVER_AUTH);
        } catch (CertificateParsingException e) {
            // If the extensions cannot be read, only the common names count, and it is a client's certificate.
            server = false;
        }
        return new CertificateIdentity(
                names,
                server,
                subject(certificate, "OU").contains("operator"),
                certificate.getNotAfter().toInstant());
    }

    /** Whether this certificate belongs to that node. */
    public boolean isNode(NodeId id) {
        return server && names.contains(id.name());
    }

    /**
     * Why the owner may not change the members or take a backup; empty if it may. Members may, because they pass such
     * requests on to the leader. The usage serverAuth alone is not enough: many applications' certificates have it.
     */
    public Optional<String> refusalAsOperator(Set<String> members) {
        return operator || (server && names.stream().anyMatch(members::contains))
                ? Optional.empty()
                : Optional.of("only operators may do this; expected a certificate with OU=operator, found " + this);
    }

    boolean isExpired() {
        return until.isBefore(Instant.now());
    }

    private static List<String> subject(X509Certificate certificate, String type) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase(type))
                            .map(Rdn::getValue)
                            .filter(String.class::isInstance)
                            .map(String.class::cast)
                            .toList();
        } catch (InvalidNameException e) {
            return List.of();
        }
    }

    @Override
    public String toString() {
        return (server ? "a node's certificate for " : "a client's certificate for ")
                + Printable.of(String.join(", ", names), 100);
    }
}
