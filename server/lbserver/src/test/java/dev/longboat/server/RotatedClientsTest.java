package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.certs.Authority;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.client.AccessCalls.CreatedToken;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.ClusterCalls.CaRotation;
import dev.longboat.client.ClusterCalls.CaRotation.CaStage;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.node.RunningNode;
import dev.longboat.testkit.TestPorts;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the replacement of the CA means to the clients of a node in this process.
@Tag("ci")
final class RotatedClientsTest {
    private static final String PASSWORD = "a good password";

    private final Map<Setting, String> settings = new EnumMap<>(Setting.class);
    private final List<LongboatClient> clients = new ArrayList<>();
    private Optional<RunningNode> node = Optional.empty();

    @TempDir
    Path folder;

    @BeforeEach
    void configure() throws IOException {
        settings.put(Setting.CLUSTER, "n1=127.0.0.1:" + TestPorts.free());
        settings.putAll(Map.of(
                Setting.NODE,
                "n1",
                Setting.DATA,
                folder.resolve("data").toString(),
                Setting.LISTEN,
                "127.0.0.1",
                Setting.PORT,
                "0",
                Setting.HTTP_PORT,
                "off",
                Setting.TEXT_PORT,
                "0",
                Setting.MEMORY,
                "32MiB",
                Setting.BALLAST,
                "0",
                Setting.ROOT_PASSWORD_FILE,
                Files.writeString(folder.resolve("password"), PASSWORD).toString()));
    }

    @AfterEach
    void stop() {
        clients.forEach(LongboatClient::close);
        node.ifPresent(RunningNode::close);
    }

    private void startWithNewSecret() throws IOException, ConfigException {
        stop();
        settings.put(
                Setting.CLUSTER_SECRET_FILE,
                Files.writeString(folder.resolve("secret"), UUID.randomUUID().toString())
                        .toString());
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        settings.forEach((setting, text) -> given.put(setting, new Given(text, setting.option())));
        node = RunningNode.start(
                ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here()),
                "test",
                new CompletableFuture<>());
        await().until(() -> node.orElseThrow().member().here().getReady());
    }

    private Path trustFile() {
        return Path.of(settings.getOrDefault(
                Setting.TLS_CLIENT_CA, folder.resolve("data/tls/authority.crt").toString()));
    }

    private Authority clusterCa() throws IOException {
        return Authority.find(folder.resolve("data/tls")).orElseThrow();
    }

    private LongboatClient connect(ClientOptions options) throws IOException {
        clients.add(LongboatClient.connect(
                node.orElseThrow().member().here().getClientAddress(), options.withTrust(trustFile())));
        return clients.getLast();
    }

    private LongboatClient connect(Authority issuer, String user) throws IOException {
        issuer.client(user, Instant.now()).write(folder.resolve("user.crt"), folder.resolve("user.key"));
        LongboatClient client =
                connect(TestClients.OPTIONS.withCertificate(folder.resolve("user.crt"), folder.resolve("user.key")));
        client.put("by", user);
        return client;
    }

    private ClientOptions login() throws IOException {
        return TestClients.OPTIONS.withToken(connect(TestClients.OPTIONS)
                .access()
                .login("root", PASSWORD, Duration.ZERO)
                .token());
    }

    private static void reach(LongboatClient admin, CaStage... stages) {
        for (CaStage stage : stages) {
            assertThat(admin.cluster().rotateCa(stage, false)).matches(it -> it.done() && it.stage() == stage);
        }
    }

    private static List<String> awaited(LongboatClient admin) {
        return admin.cluster().caRotation().certificates().stream()
                .map(CaRotation.AwaitedCertificate::user)
                .toList();
    }

    /// Reads a key over a new connection, which resumes the last session of this context.
    private String readByText(SSLContext context) throws IOException {
        int port = node.orElseThrow().server().text().orElseThrow().listening().port();
        try (Socket socket = context.getSocketFactory().createSocket("localhost", port)) {
            socket.getOutputStream().write("GET by\n".getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
        }
    }

    @Test
    void drop_waitsForUsedCertificates_listsNewCredentials_andEndsOpenSessions() throws Exception {
        settings.put(Setting.SECURE, "true");
        startWithNewSecret();
        Authority old = clusterCa();
        ClientOptions root = login();
        LongboatClient before = connect(root);
        for (String user : List.of("gone", "nightly", "web")) {
            before.access().addUser(user, Optional.empty(), List.of("root"));
            connect(old, user).close();
        }
        reach(before, CaStage.BEGUN);
        startWithNewSecret();
        LongboatClient admin = connect(root);
        reach(admin, CaStage.TRUSTED, CaStage.ISSUED);
        assertThat(awaited(admin)).containsExactly("gone", "nightly", "web");

        admin.access().deleteUser("gone");
        LongboatClient idle = connect(old, "web");
        LongboatClient renewed = connect(clusterCa(), "web");
        assertThat(awaited(admin)).containsExactly("nightly", "web");
        idle.close();
        await().until(() -> awaited(admin).equals(List.of("nightly")));
        assertThat(admin.cluster().rotateCa(CaStage.DROPPED, false))
                .matches(it -> !it.done() && it.stage() == CaStage.ISSUED);

        LongboatClient holder = connect(old, "root");
        holder.access().addUser("late", Optional.empty(), List.of());
        CreatedToken token = holder.access().createToken(Optional.of("late"), "", Duration.ZERO);
        assertThatThrownBy(
                        () -> connect(root.withToken(token.token())).cluster().caRotation())
                .isInstanceOf(LongboatException.NotPermitted.class);
        KeyedCertificate shown = old.client("root", Instant.now());
        SSLContext resuming = ((JdkSslContext) SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .keyManager(shown.key(), shown.chain())
                        .trustManager(trustFile().toFile())
                        .build())
                .context();
        assertThat(readByText(resuming)).isEqualTo("root");

        CaRotation dropped = holder.cluster().rotateCa(CaStage.DROPPED, true);
        assertThat(dropped.credentials())
                .extracting(each -> each.kind() + " " + each.name() + " by " + each.author())
                .containsExactly("user late by root", "token " + token.about().id() + " by root");
        assertThat(admin.cluster().caRotation(Instant.EPOCH).credentials())
                .extracting(CaRotation.RecentCredential::name)
                .contains("nightly");
        assertThatThrownBy(() -> holder.put("by", "holder")).hasMessageContaining("CA that has been replaced");
        assertThat(readByText(resuming)).startsWith("ERROR");
        assertThatThrownBy(() -> connect(old, "root")).isInstanceOf(LongboatException.NotPermitted.class);
        renewed.put("by", "web");
    }

    @Test
    void cancel_waitsForCertificatesOfTheNewCa_andThenDropsThat() throws Exception {
        settings.put(Setting.SECURE, "true");
        startWithNewSecret();
        Authority old = clusterCa();
        reach(connect(old, "root"), CaStage.BEGUN);
        startWithNewSecret();
        LongboatClient admin = connect(old, "root");
        reach(admin, CaStage.TRUSTED);
        LongboatClient early = connect(clusterCa(), "root");

        assertThat(admin.cluster().rotateCa(CaStage.NONE, false).done()).isFalse();
        assertThat(admin.cluster().rotateCa(CaStage.NONE, true).stage()).isEqualTo(CaStage.NONE);
        assertThat(clusterCa()).isEqualTo(old);
        assertThatThrownBy(() -> early.put("by", "early")).isInstanceOf(LongboatException.NotPermitted.class);
        admin.put("by", "root");
    }

    @Test
    void certificatesOfTheOperator_stayAsTheyAre() throws Exception {
        Authority company = Authority.create("Company", Instant.now());
        company.keep(folder);
        company.server(List.of("localhost", "127.0.0.1"), Instant.now())
                .write(folder.resolve("db.crt"), folder.resolve("db.key"));
        Map.of(Setting.TLS_CERT, "db.crt", Setting.TLS_KEY, "db.key", Setting.TLS_CLIENT_CA, "authority.crt")
                .forEach((setting, file) ->
                        settings.put(setting, folder.resolve(file).toString()));
        startWithNewSecret();
        String old = clusterCa().fingerprint();
        reach(connect(company, "root"), CaStage.BEGUN);
        startWithNewSecret();
        LongboatClient admin = connect(company, "root");

        reach(admin, CaStage.TRUSTED, CaStage.ISSUED, CaStage.DROPPED);

        assertThat(clusterCa().fingerprint()).isNotEqualTo(old);
        admin.put("open", "yes");
        assertThat(connect(company, "root").get("open")).isPresent();
    }
}
