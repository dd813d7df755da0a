package dev.longboat.server.config;

import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.disk.FileErrors;
import dev.longboat.mesh.BrokerOptions;
import dev.longboat.mesh.Share;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/// What makes a server a site. Its files are read when the server starts. Immutable.
///
/// @param broker a URL with the scheme `mqtt` or `mqtts`, and a host
/// @param clientId empty for the usual one
/// @param keys a folder through which sites introduce themselves to each other
/// @param files those of the settings for the broker that name one
public record SiteConfig(
        String name,
        URI broker,
        String topic,
        Optional<String> clientId,
        Share share,
        Duration heartbeat,
        Optional<Path> keys,
        Map<Setting, Path> files) {
    private static final int PORT = 1883;
    private static final int TLS_PORT = 8883;

    public SiteConfig {
        files = Map.copyOf(files);
    }

    static boolean isEncrypted(URI broker) {
        return broker.getScheme().equals("mqtts");
    }

    static String host(URI broker) {
        return broker.getHost().replaceAll("[\\[\\]]", "");
    }

    /// Whether a broker is plainly on this machine. No name server is asked.
    public static boolean isLoopback(URI broker) {
        return host(broker).matches("localhost|127(\\.\\d+){3}|::1");
    }

    /// Reads the files, and returns how to reach the broker.
    ///
    /// @throws ConfigException when one cannot be used
    public BrokerOptions brokerOptions() throws ConfigException {
        int port = broker.getPort() >= 0 ? broker.getPort() : isEncrypted(broker) ? TLS_PORT : PORT;
        try {
            Optional<BrokerOptions.Tls> tls =
                    isEncrypted(broker) ? Optional.of(new BrokerOptions.Tls(authorities(), own())) : Optional.empty();
            return new BrokerOptions(host(broker), port, topic, tls, login());
        } catch (IOException | GeneralSecurityException e) {
            throw new ConfigException("the files for the broker cannot be used: " + FileErrors.describe(e));
        }
    }

    private Optional<BrokerOptions.Login> login() throws IOException {
        Path file = files.get(Setting.MQTT_LOGIN);
        if (file == null) {
            return Optional.empty();
        }
        String[] parts = (Files.notExists(file) ? "" : TextReader.readString(file))
                .lines()
                .findFirst()
                .orElse("")
                .split(":", 2);
        if (parts.length < 2) {
            throw new IOException(file + " must be a readable file whose first line is USER:PASSWORD");
        }
        return Optional.of(new BrokerOptions.Login(parts[0], parts[1]));
    }

    private Optional<TrustManagerFactory> authorities() throws IOException, GeneralSecurityException {
        Path file = files.get(Setting.MQTT_CA);
        if (file == null) {
            return Optional.empty();
        }
        KeyStore store = emptyStore();
        for (X509Certificate authority : Certificates.read(file)) {
            store.setCertificateEntry(Certificates.fingerprint(authority), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return Optional.of(trust);
    }

    private Optional<KeyManagerFactory> own() throws IOException, GeneralSecurityException {
        Path certificate = files.get(Setting.MQTT_CERT);
        Path key = files.get(Setting.MQTT_KEY);
        if (certificate == null || key == null) {
            return Optional.empty();
        }
        KeyedCertificate own = KeyedCertificate.read(certificate, key);
        KeyStore store = emptyStore();
        store.setKeyEntry(name, own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keyManagers.init(store, new char[0]);
        return Optional.of(keyManagers);
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }
}
