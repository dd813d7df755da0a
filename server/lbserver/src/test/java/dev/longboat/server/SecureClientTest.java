package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.certs.Authority;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Multiplexing;
import dev.longboat.client.Spreading;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"NEVER, NEVER", "ALWAYS, NEVER", "ALWAYS, ALWAYS"})
    void renewedCertificate_isTakenUpWhenTheOldOneEnds_andNoCallFails(Multiplexing multiplexing, Spreading spreading)
            throws Exception {
        try (RunningServer server = start(true)) {
            String endpoint = "127.0.0.1:" + server.listening().port();
            try (LongboatClient root = LongboatClient.connect(endpoint, certified("root", Instant.now()))) {
                root.access().addUser("web", Optional.empty(), List.of("root"));
                ClientOptions options =
                        certified("web", Instant.now().plusMillis(1)).spreading(spreading);
                try (LongboatClient web = LongboatClient.connect(endpoint, options, multiplexing);
                        Watch watch = web.watch(WatchQuery.key("news"));
                        LongboatClient stale = LongboatClient.connect(endpoint, fixed(options));
                        Watch ending = stale.watch(WatchQuery.key("news"))) {
                    web.put("key", "before");
                    var _ = certified("web", Instant.now().plus(Duration.ofMinutes(30)));
                    root.access().revokeCertificates("web");

                    assertThat(web.put("key", "after").version()).isEqualTo(2);
                    assertThatThrownBy(() -> ending.forEachRemaining(_ -> {}))
                            .isInstanceOf(LongboatException.NotPermitted.class);
                    root.put("news", "renewed");
                    await().pollInSameThread()
                            .until(() -> !watch.next().events().isEmpty());
                }
            }
        }
    }

    @Test
    void newConnection_takesRenewedFiles_butNoneThatAreUnfit() throws Exception {
        try (RunningServer server = start(true)) {
            String endpoint = "127.0.0.1:" + server.listening().port();
            Instant longAgo = Instant.now().minus(Duration.ofDays(400));
            ClientOptions expired = certified("root", longAgo);
            ClientOptions good = certified("root", Instant.now());
            assertThat(user(endpoint, expired)).isEqualTo("root");

            var _ = trusting(Authority.create("former", Instant.now()));
            ClientOptions former = good.withTrust(folder.resolve("trusted.crt"));
            var _ = trusting(serversAuthority());
            assertThat(user(endpoint, former)).isEqualTo("root");

            good = good.withTrust(folder.resolve("trusted.crt"));
            Files.writeString(folder.resolve("trusted.crt"), "");
            serversAuthority()
                    .client("root", Instant.now())
                    .write(folder.resolve("user.crt"), folder.resolve("late.key"));
            assertThat(user(endpoint, good)).as("before the key is written").isEqualTo("root");
            var _ = certified("root", longAgo);
            assertThat(user(endpoint, good)).as("expired").isEqualTo("root");
            var _ = certified("other", Instant.now());
            assertThat(user(endpoint, good)).as("of another user").isEqualTo("root");
            Files.writeString(folder.resolve("user.crt"), "-----BEGIN CERTIFICATE-----\nMII");
            assertThat(user(endpoint, good)).as("half written").isEqualTo("root");
            Files.delete(folder.resolve("user.crt"));
            assertThat(user(endpoint, good)).as("missing").isEqualTo("root");
        }
    }

    private Authority serversAuthority() throws IOException {
        return Authority.find(folder.resolve("data/tls")).orElseThrow();
    }

    /// Writes a certificate over the last one.
    private ClientOptions certified(String user, Instant made) throws IOException {
        serversAuthority().client(user, made).write(folder.resolve("user.crt"), folder.resolve("user.key"));
        return TestClients.OPTIONS
                .withCertificate(folder.resolve("user.crt"), folder.resolve("user.key"))
                .withTrust(folder.resolve("data/tls/authority.crt"));
    }

    /// Returns options with the same certificate in files that nobody renews.
    private ClientOptions fixed(ClientOptions options) throws IOException {
        return options.withCertificate(
                Files.writeString(folder.resolve("fixed.crt"), options.tls().certificate()),
                Files.writeString(folder.resolve("fixed.key"), options.tls().key()));
    }

    private static String user(String endpoint, ClientOptions options) {
        try (LongboatClient client = LongboatClient.connect(endpoint, options)) {
            return client.access().whoAmI().user();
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
