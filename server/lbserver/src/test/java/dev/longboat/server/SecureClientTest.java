package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.certs.Authority;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.node.RunningServer;
import io.grpc.Server;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The Java client speaks TLS with a server that it trusts. It says in a sentence why it cannot,
/// and does not try again (K11).
@Tag("ci")
final class SecureClientTest {
    /// A client that tried again would hang.
    private static final ClientOptions PATIENT =
            ClientOptions.DEFAULTS.deadline(Duration.ofDays(2)).retryDelays(Duration.ofDays(1), Duration.ofDays(1));

    @TempDir
    Path folder;

    private RunningServer start(boolean secure) throws ConfigException, IOException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        Map.of(
                        Setting.DATA, folder.resolve("data").toString(),
                        Setting.PORT, "0",
                        Setting.LISTEN, "127.0.0.1",
                        Setting.HTTP_PORT, "off",
                        Setting.MEMORY, "32MiB",
                        Setting.BALLAST, "0",
                        Setting.DRAIN_SECONDS, "1",
                        Setting.SECURE, Boolean.toString(secure))
                .forEach((setting, text) -> given.put(setting, new Given(text, "test")));
        return RunningServer.start(
                ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here()), "test");
    }

    private ClientOptions trusting(Authority authority) throws IOException {
        Path certificate = folder.resolve("trusted.crt");
        authority.own().write(certificate, folder.resolve("trusted.key"));
        return PATIENT.withTrust(certificate);
    }

    private static LongboatException.Unavailable refused(int port, ClientOptions options) {
        try (LongboatClient client = LongboatClient.connect("127.0.0.1:" + port, options)) {
            return catchThrowableOfType(LongboatException.Unavailable.class, () -> client.put("key", "value"));
        }
    }

    @Test
    void trustedServer_letsInWhoHasACertificateOrAPassword() throws Exception {
        try (RunningServer server = start(true)) {
            Path tls = folder.resolve("data/tls");
            String endpoint = "127.0.0.1:" + server.listening().port();
            ClientOptions options = PATIENT.withTrust(tls.resolve("authority.crt"));
            try (LongboatClient client = LongboatClient.connect(endpoint, options)) {
                String password = server.protection().password().orElseThrow();
                assertThat(client.access()
                                .login("root", password, Duration.ZERO)
                                .token())
                        .isNotEmpty();
            }
            Authority authority =
                    new Authority(KeyedCertificate.read(tls.resolve("authority.crt"), tls.resolve("authority.key")));
            Path certificate = folder.resolve("root.crt");
            Path key = folder.resolve("root.key");
            authority.client("root", Instant.now()).write(certificate, key);
            try (LongboatClient client = LongboatClient.connect(endpoint, options.withCertificate(certificate, key))) {
                client.put("key", "value");
                assertThat(client.access().whoAmI().user()).isEqualTo("root");
            }
        }
    }

    @Test
    void plaintextAndTls_doNotMeet() throws Exception {
        Authority stranger = Authority.create("stranger", Instant.now());
        try (RunningServer server = start(true)) {
            int port = server.listening().port();
            assertThat(refused(port, PATIENT)).hasMessageContaining("speaks TLS, and this client does not");
            assertThat(refused(port, trusting(stranger))).hasMessageContaining("no authority that this client trusts");
        }
        try (RunningServer server = start(false)) {
            assertThat(refused(server.listening().port(), trusting(stranger)))
                    .hasMessageContaining("the server speaks plaintext");
        }
    }

    @Test
    void certificateThatHasExpired_orIsForAnotherHost_isExplained() throws Exception {
        Instant longAgo = Instant.now().minus(Duration.ofDays(400));
        Authority authority = Authority.create("old", longAgo);
        Map<KeyedCertificate, String> wrong = Map.of(
                authority.server(List.of("127.0.0.1"), longAgo), "the server's certificate has expired",
                authority.server(List.of("elsewhere", "::1"), Instant.now()), "is not for this name or address");
        for (Map.Entry<KeyedCertificate, String> each : wrong.entrySet()) {
            Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                    .sslContext(GrpcSslContexts.configure(
                                    SslContextBuilder.forServer(
                                            each.getKey().key(), each.getKey().chain()),
                                    SslProvider.JDK)
                            .build())
                    .build()
                    .start();
            try {
                assertThat(refused(server.getPort(), trusting(authority))).hasMessageContaining(each.getValue());
            } finally {
                server.shutdownNow();
            }
        }
    }
}
