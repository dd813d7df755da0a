package dev.longboat.server.tls;

import dev.longboat.certs.Certificates;
import dev.longboat.transport.SparseLog;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// Checks the certificates of clients against the authorities that count now, and tells the log why
/// one is refused. Safe for concurrent use.
final class ClientTrust extends X509ExtendedTrustManager {
    private final ClientCertificates clients;
    private final SparseLog log;
    private volatile X509ExtendedTrustManager current;

    /// @param authorities who certifies clients; may be empty, and then nobody is certified
    ClientTrust(List<X509Certificate> authorities, ClientCertificates clients, SparseLog log) {
        this.clients = clients;
        this.log = log;
        this.current = trusting(authorities);
    }

    /// Trusts these authorities alone from now on.
    void replace(List<X509Certificate> authorities) {
        current = trusting(authorities);
    }

    private static X509ExtendedTrustManager trusting(List<X509Certificate> authorities) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry(String.valueOf(i), authorities.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509ExtendedTrustManager found) {
                    return found;
                }
            }
            throw new IllegalStateException("this Java cannot check certificates");
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the authorities of clients cannot be used: " + e.getMessage(), e);
        }
    }

    /// A check of one certificate, which throws an exception if it is not good.
    private interface Check {
        void run() throws CertificateException;
    }

    private void check(X509Certificate[] chain, Check check) throws CertificateException {
        try {
            check.run();
            if (clients.isDropped(List.of(chain))) { // The operator's file may still have that CA.
                throw new CertificateException("its CA has been replaced");
            }
        } catch (CertificateException e) {
            String why = Certificates.fault(chain[0], "", Instant.now())
                    .orElseGet(() -> "no CA that this server trusts has signed it, or not for a client: "
                            + String.join("; ", Certificates.explain(chain[0])));
            log.warn("a client was refused by its certificate: " + why);
            throw e;
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, () -> current.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, () -> current.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, () -> current.checkClientTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("this server calls no others");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return current.getAcceptedIssuers();
    }
}
