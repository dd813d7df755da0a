package dev.longboat.cli.verbs.access;

import dev.longboat.client.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// Keeps the certificates that a server shows. It trusts all of them, so its connections only greet
/// the server and never carry anything. Confined to the main thread.
final class ServerChain extends X509ExtendedTrustManager {
    private List<X509Certificate> shown = List.of();

    private ServerChain() {}

    /// Returns the certificates of a server, its own first and that of its authority last. Empty if
    /// its answer shows that it does not speak TLS.
    ///
    /// @throws IOException if the server cannot be reached, or ends the handshake early
    static List<X509Certificate> of(Endpoint server, Duration patience) throws IOException {
        ServerChain chain = new ServerChain();
        int millis = Math.clamp(patience.toMillis(), 1, Integer.MAX_VALUE);
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(server.host(), server.port()), millis);
            plain.setSoTimeout(millis);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {chain}, null);
            try (SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, server.host(), server.port(), true)) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setApplicationProtocols(new String[] {"h2"});
                socket.setSSLParameters(parameters);
                socket.startHandshake();
            }
        } catch (SSLException e) {
            // It may have shown them and then refused a client without a certificate.
            if (chain.shown.isEmpty() && !isPlaintext(e)) {
                throw new SocketException("the TLS handshake with " + server + " has failed", e);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
        return chain.shown;
    }

    /// Whether the server has answered with something else than TLS, or with the alert that a
    /// Longboat without TLS sends. A handshake that merely ends, as when it takes the server too
    /// long, shows nothing. Java tells these cases apart only in its messages.
    private static boolean isPlaintext(SSLException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("unrecognized SSL message") || message.contains("alert: protocol_version");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
        shown = List.of(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
        throw new IllegalStateException("this program serves no clients");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
