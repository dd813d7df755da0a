package dev.longboat.cli.verbs.access;

import dev.longboat.certs.CertificateFileException;
import dev.longboat.certs.Certificates;
import dev.longboat.cli.process.Host;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// The CAs that this machine trusts: those of Java, and those of the system, which a Java that
/// came with the program does not know. Holds no state.
final class MachineTrust {
    private MachineTrust() {}

    /// Returns the valid ones that have signed one of these certificates. That only chooses them:
    /// TLS checks the whole chain and the name when the client connects.
    ///
    /// @param env may name another bundle by `SSL_CERT_FILE`, as for OpenSSL
    static List<X509Certificate> issuersOf(List<X509Certificate> chain, Map<String, String> env) {
        String named = env.getOrDefault("SSL_CERT_FILE", "");
        Stream<X509Certificate> ofSystem = named.isEmpty()
                ? Stream.concat(
                        Host.here().authorityBundles().stream().flatMap(MachineTrust::ofBundle),
                        Host.here().storedAuthorities().stream())
                : ofBundle(named);
        return Stream.concat(ofSystem, ofJava())
                .filter(issuer -> hasSigned(issuer, chain))
                .filter(issuer -> Certificates.fault(issuer, "", Instant.now()).isEmpty())
                .distinct()
                .toList();
    }

    static boolean hasSigned(X509Certificate issuer, List<X509Certificate> chain) {
        return chain.stream().anyMatch(link -> Certificates.isSignedBy(link, issuer));
    }

    private static Stream<X509Certificate> ofBundle(String file) {
        try {
            return Certificates.read(Path.of(file)).stream();
        } catch (CertificateFileException _) {
            return Stream.empty();
        }
    }

    private static Stream<X509Certificate> ofJava() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            return Stream.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException _) {
            return Stream.empty();
        }
    }
}
