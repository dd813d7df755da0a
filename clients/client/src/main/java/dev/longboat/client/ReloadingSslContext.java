package dev.longboat.client;

import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/// Encrypts each new connection of a channel by what the files of its [TlsSettings] have by then.
/// While files are missing, half written or unfit, the last good ones count. Safe for concurrent
/// use.
final class ReloadingSslContext extends SslContext {
    private static final Pattern COMMON_NAME = Pattern.compile("(?<=^|[,+])CN=(\\\\.|[^,+\\\\])*");

    private record Loaded(TlsSettings settings, SslContext context) {}

    private final TlsSettings given;
    private volatile Loaded loaded;
    private volatile String shown;

    /// Gives a channel TLS. This is here so that a client without TLS loads none of its classes.
    static void install(NettyChannelBuilder builder, TlsSettings settings, Runnable reconnect) {
        ReloadingSslContext tls = new ReloadingSslContext(settings);
        builder.sslContext(tls);
        if (!settings.key().isEmpty()) {
            builder.intercept(new CertificateRenewal(tls, reconnect));
        }
    }

    /// @throws IllegalArgumentException if a certificate or the key cannot be read
    ReloadingSslContext(TlsSettings given) {
        this.given = given;
        this.loaded = new Loaded(given, Encryption.context(given));
        this.shown = given.certificate();
    }

    /// Returns the client's certificate on the newest connection.
    String shownCertificate() {
        return shown;
    }

    /// Returns the client's certificate for the next connection. Reads the files.
    String nextCertificate() {
        return reload().settings().certificate();
    }

    private synchronized Loaded reload() {
        TlsSettings last = loaded.settings();
        given.authoritiesFile()
                .flatMap(PemDriver::readAgain)
                .ifPresent(authorities -> offer(last.withTrust(authorities, given.authoritiesFile())));
        String certificate =
                given.certificateFile().flatMap(PemDriver::readAgain).orElse(last.certificate());
        String key = given.keyFile().flatMap(PemDriver::readAgain).orElse(last.key());
        if (!certificate.equals(last.certificate()) && isRenewal(certificate, key)) {
            offer(loaded.settings().withCertificate(certificate, key, given.certificateFile(), given.keyFile()));
        }
        return loaded;
    }

    /// A new context also forgets the TLS sessions, which would resume with the old certificate.
    private void offer(TlsSettings settings) {
        try {
            if (!settings.equals(loaded.settings())) {
                loaded = new Loaded(settings, Encryption.context(settings));
            }
        } catch (IllegalArgumentException e) {
            // The next connection looks again.
        }
    }

    /// Whether a certificate is valid, has this key and names the same user. A program may use one
    /// pair of files for several users in turn, and none of its clients may become another.
    private boolean isRenewal(String certificate, String key) {
        try {
            X509Certificate renewed = first(certificate);
            renewed.checkValidity();
            return user(renewed).equals(user(first(given.certificate())))
                    && fits(toPrivateKey(Encryption.bytes(key), null), renewed.getPublicKey());
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private static X509Certificate first(String pem) throws CertificateException {
        return toX509Certificates(Encryption.bytes(pem))[0];
    }

    /// Returns the parts of a certificate by which a server finds its user.
    private static List<String> user(X509Certificate certificate) throws CertificateException {
        List<String> uris = Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .map(name -> String.valueOf(name.get(1)))
                .filter(name -> name.startsWith("longboat:"))
                .toList();
        String subject = certificate.getSubjectX500Principal().getName();
        return uris.isEmpty()
                ? COMMON_NAME.matcher(subject).results().map(MatchResult::group).toList()
                : uris;
    }

    private static boolean fits(PrivateKey secret, PublicKey open) throws GeneralSecurityException {
        if (open instanceof RSAKey rsa) {
            return secret instanceof RSAKey other && rsa.getModulus().equals(other.getModulus());
        }
        Signature signature =
                Signature.getInstance(open.getAlgorithm().equals("EC") ? "SHA256withECDSA" : open.getAlgorithm());
        // Netty may have read the key with Bouncy Castle, whose keys the JDK does not sign with.
        signature.initSign(KeyFactory.getInstance(open.getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(secret.getEncoded())));
        signature.update(open.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(open);
        signature.update(open.getEncoded());
        return signature.verify(signed);
    }

    private synchronized SslContext forConnection() {
        shown = nextCertificate();
        return loaded.context();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return forConnection().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        return forConnection().newEngine(allocator, host, port);
    }

    @Override
    public boolean isClient() {
        return true;
    }

    @Override
    public List<String> cipherSuites() {
        return loaded.context().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // gRPC asks for it.
    public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return loaded.context().applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return loaded.context().sessionContext();
    }
}
