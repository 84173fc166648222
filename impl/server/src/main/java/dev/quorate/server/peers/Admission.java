package dev.quorate.server.peers;

import static dev.quorate.server.net.Printable.name;

import dev.quorate.core.NodeId;
import dev.quorate.server.net.CertificateIdentity;
import dev.quorate.server.net.Printable;
import dev.quorate.server.net.TlsContext;
import dev.quorate.server.peers.Refusal.Reason;
import io.netty.channel.Channel;
import java.util.Collection;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Decides which connections are accepted, by their {@link Hello} and their certificate. {@link Transport.Handler}
 * decides which data folders are.
 */
final class Admission {
    private Admission() {}

    static void check(Transport.Config here, Hello hello, Channel channel) throws RefusedException {
        if (!hello.cluster().equals(here.cluster())) {
            throw new RefusedException(
                    Reason.CLUSTER,
                    "expected cluster " + name(hello.cluster()) + ", but the node belongs to " + name(here.cluster()));
        }
        checkNode(hello.to(), here.self());
        if (!hello.protocol().equals(here.protocol())) {
            throw new RefusedException(
                    Reason.PROTOCOL,
                    "expected protocol " + name(hello.protocol()) + ", but the node runs " + name(here.protocol()));
        } else if (hello.from().isEmpty()) {
            throw new RefusedException(Reason.UNKNOWN_PEER, "unknown node ''");
        } else if (hello.from().equals(here.self().name())) {
            throw new RefusedException(
                    Reason.OWN_ID, "two nodes have the id " + name(hello.from()) + "; give each its own");
        }
        checkCertificate(channel, new NodeId(hello.from()));
    }

    static void checkNode(String wanted, NodeId found) throws RefusedException {
        if (!wanted.equals(found.name())) {
            throw new RefusedException(
                    Reason.WRONG_NODE,
                    "expected node " + name(wanted) + ", but this is the address of node " + name(found.name()));
        }
    }

    /** With TLS, the certificate at the other end must belong to the node. */
    static void checkCertificate(Channel channel, NodeId node) throws RefusedException {
        Optional<CertificateIdentity> identity;
        try {
            identity = TlsContext.identity(channel);
        } catch (SSLPeerUnverifiedException e) {
            throw new RefusedException(Reason.CERTIFICATE, "the other side has no certificate");
        }
        if (identity.isPresent() && !identity.get().isNode(node)) {
            throw new RefusedException(
                    Reason.CERTIFICATE, "node " + name(node.name()) + " has the wrong certificate: " + identity.get());
        }
    }

    /** The refusal of a node that is not in the cluster. */
    static RefusedException unknown(String node, Collection<NodeId> peers) {
        return new RefusedException(
                Reason.UNKNOWN_PEER,
                "unknown node " + name(node) + "; expected one of " + Printable.of(peers.toString(), 100));
    }
}
