package dev.longboat.peers;

import dev.longboat.certs.Certificates;
import dev.longboat.disk.Clock;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/// Accepts the certificates that certain authorities have made for nodes, and no others: not those
/// of their users and servers. An authority is known by its fingerprint, and comes with the chain.
/// Immutable.
final class NodeTrust extends X509ExtendedTrustManager {
    private final List<String> fingerprints;
    private final Clock clock;

    NodeTrust(List<String> fingerprints, Clock clock) {
        this.fingerprints = fingerprints;
        this.clock = clock;
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        if (Stream.of(chain).noneMatch(signer -> hasSigned(signer, chain[0]))) {
            throw new CertificateException(
                    chain[0].getIssuerX500Principal().getName().startsWith("CN=" + PeerTls.NEWCOMER)
                            ? "it has an empty directory, and has not joined with the cluster secret yet"
                            : "its certificate is not from the authority of this cluster");
        }
        if (Certificates.node(chain[0]).isEmpty()) {
            throw new CertificateException("its certificate is not that of a node");
        }
        Optional<String> fault = Certificates.fault(chain[0], "", Instant.ofEpochMilli(clock.wallMillis()));
        if (fault.isPresent()) {
            throw new CertificateException(fault.get());
        }
    }

    private boolean hasSigned(X509Certificate signer, X509Certificate shown) {
        return fingerprints.contains(Certificates.fingerprint(signer)) && Certificates.isSignedBy(shown, signer);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
