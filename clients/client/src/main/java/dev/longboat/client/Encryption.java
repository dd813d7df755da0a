package dev.longboat.client;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Encrypts connections, and says why a server cannot be trusted or understood. Such a failure
/// stays until somebody changes something, so no call is sent again after it (K11). Immutable.
final class Encryption {
    private static final String ALERT = "Received fatal alert: ";

    private Encryption() {}

    /// Returns what encrypts the connections of a client.
    ///
    /// @throws IllegalArgumentException if a certificate or the key cannot be read
    static SslContext context(TlsSettings settings) {
        try {
            SslContextBuilder builder = SslContextBuilder.forClient().trustManager(bytes(settings.authorities()));
            if (!settings.key().isEmpty()) {
                builder.keyManager(bytes(settings.certificate()), bytes(settings.key()));
            }
            return GrpcSslContexts.configure(builder, SslProvider.JDK)
                    .protocols("TLSv1.3", "TLSv1.2")
                    .build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the certificates or the key of the client are not in the PEM form: " + e.getMessage(), e);
        }
    }

    static InputStream bytes(String pem) {
        return new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Says what to do if a connection failed because of its encryption or protocol; empty if it
    /// failed for another reason.
    static Optional<String> fault(@Nullable Throwable thrown) {
        Optional<String> found = Optional.empty();
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            Optional<String> here = one(each, String.valueOf(each.getMessage()));
            found = here.isPresent() ? here : found; // The innermost one knows best.
        }
        return found;
    }

    /// Whether bytes have arrived that are not TLS. That can happen in the middle of a call, too.
    static boolean isGarbled(@Nullable Throwable thrown) {
        return thrown != null && (thrown instanceof NotSslRecordException || isGarbled(thrown.getCause()));
    }

    private static Optional<String> one(Throwable thrown, String message) {
        return Optional.ofNullable(
                switch (thrown) {
                    case CertificateExpiredException unused ->
                        "the server's certificate has expired: whoever runs the server must make a new one";
                    case CertificateNotYetValidException unused ->
                        "the server's certificate is not good yet: check the clock of this machine";
                    case CertPathBuilderException unused ->
                        "no authority that this client trusts has signed the server's certificate: if the server"
                                + " has a new one, log in with the --ca-fingerprint that its start screen shows, or"
                                + " trust its new authority.crt. If a company or a public CA has issued it, trust that"
                                + " CA's root certificate; lbclient login takes it from LONGBOAT_CA";
                    case CertificateException unused
                    when message.startsWith("No ") ->
                        "the server's certificate is not for this name or address: use one that it has, or make a"
                                + " certificate that has this one";
                    case NotSslRecordException unused -> plaintext();
                    case SSLException unused when message.contains(ALERT + "protocol_version") -> plaintext();
                    case SSLException unused
                    when message.contains(ALERT) && message.contains("certificate") ->
                        "the server does not accept the client's certificate, or wants one: have one made by an"
                                + " authority that the server trusts";
                    case Http2Exception unused
                    when message.contains("frame was not SETTINGS") ->
                        "this port does not speak gRPC; is it the console's? The client needs the server's --port, by default "
                                + Endpoint.PORT_DEFAULT;
                    default ->
                        message.contains("this port speaks TLS")
                                ? "the server speaks TLS, and this client does not: log in with lbclient login"
                                        + " longboat://USER@HOST:PORT, or give the client an authority to trust"
                                : null;
                });
    }

    private static String plaintext() {
        return "the server speaks plaintext, and this client wants TLS: start the server with --secure, or look"
                + " whether this is the right port";
    }
}
