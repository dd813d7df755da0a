package dev.longboat.peers.internal;

import dev.longboat.certs.Authority;
import dev.longboat.proto.v1.ShownCertificate;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;

/// Gives the CA of a cluster to the ports on which a node serves clients. Safe for concurrent use.
public interface CaSource {
    /// Returns the CA from which the node's certificates must be now.
    Authority issuer();

    /// Has these ports follow the CA from now on, instead of any earlier ones.
    void attach(Ports ports);

    /// The TLS towards clients. Safe for concurrent use.
    interface Ports {
        /// Takes up a change, which `tls/authority.crt` already has. It holds when this returns.
        ///
        /// @param dropped the CAs whose certificates count no more, even on open connections
        void follow(Authority issuer, List<X509Certificate> dropped) throws IOException;

        /// Returns the certificate that clients are shown.
        X509Certificate certificate();

        /// Returns the valid certificates of a CA that clients have shown, the last seen first.
        List<ShownCertificate> shown(X509Certificate issuer);
    }
}
