package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.certs.Certificates;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.testkit.FakedClock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Leaves a real server with its own CA and scheduled backups alone, while its clock runs ahead.
@Tag("ci")
final class LeftAloneTest {
    private static final int DAYS = 400;
    private static final int STEP_DAYS = 20;
    private static final String PASSWORD = "the password of root";

    @TempDir
    Path folder;

    private Duration ahead = Duration.ZERO;
    private String token = "";
    private int port;

    @Test
    void fourHundredDays_bringNoAlarmAndNoLapse_andTheEndOfTheCaIsAnnounced() throws Exception {
        FakedClock clock = new FakedClock(folder.resolve("clock"));
        try (ServerChild server = ServerChild.launch(
                        ServerChild.Machine.USUAL,
                        clock.environment(),
                        folder.resolve("data"),
                        "--secure",
                        "--http-port=0",
                        "--root-password-file=" + Files.writeString(folder.resolve("password"), PASSWORD),
                        "--backup-to=" + EtcdServers.destination(folder.resolve("backups")),
                        "--backup-every=1s")
                .ready()) {
            // A cold server may not finish its first handshake in time.
            await().ignoreException(LongboatException.Unavailable.class).untilAsserted(() -> logIn(server));
            for (int day = STEP_DAYS; day <= DAYS; day += STEP_DAYS) {
                ahead = Duration.ofDays(day);
                clock.shift(ahead);
                try (HttpClient client = verifyingClient()) {
                    awaitDay(client, day);
                    ask(client, "PUT", "api/v1/value/raw?key=day", "" + day);
                    await().untilAsserted(() -> {
                        assertThat(metric(client, "longboat_backup_age_seconds"))
                                .isLessThan(3600);
                        assertThat(daysLeft(client, "server")).isGreaterThan(29);
                    });
                    assertThat(ask(client, "GET", "api/v1/health", ""))
                            .as("day %d", day)
                            .contains("\"conditions\":[]");
                }
            }
            assertThat(server.log()).doesNotContain("[lb-health]", "ERROR");
            assertThat(server.log().lines().filter(line -> line.contains("made a new certificate")))
                    .hasSize(2);

            ahead = Duration.ofDays(3650 - 170);
            clock.shift(ahead);
            await().untilAsserted(() ->
                    assertThat(server.log()).contains("certificate_expiring: The server's CA expires at"));
            try (HttpClient client = verifyingClient()) {
                await().ignoreExceptions().until(() -> Math.round(daysLeft(client, "server")) == 170);
            }
        }
    }

    private void logIn(ServerChild server) throws IOException {
        port = Pattern.compile("https://[\\w.]+:(\\d+)")
                .matcher(String.join("\n", server.screen()))
                .results()
                .mapToInt(it -> Integer.parseInt(it.group(1)))
                .findFirst()
                .orElseThrow();
        ClientOptions options = TestClients.OPTIONS.withTrust(folder.resolve("data/tls/authority.crt"));
        try (LongboatClient stranger = LongboatClient.connect(server.endpoint(), options);
                LongboatClient root = LongboatClient.connect(
                        server.endpoint(),
                        options.withToken(stranger.access()
                                .login("root", PASSWORD, Duration.ZERO)
                                .token()))) {
            token = root.access()
                    .createToken(Optional.empty(), "", Duration.ofDays(3600))
                    .token();
        }
    }

    private void awaitDay(HttpClient client, int day) {
        await().ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> Math.round(daysLeft(client, "ca")) == 3650 - day);
    }

    /// Returns a client that verifies the server's certificate at the faked date.
    private HttpClient verifyingClient() throws Exception {
        X509Certificate ca =
                Certificates.read(folder.resolve("data/tls/authority.crt")).getFirst();
        PKIXBuilderParameters rules = new PKIXBuilderParameters(Set.of(new TrustAnchor(ca, null)), null);
        rules.setRevocationEnabled(false);
        rules.setDate(Date.from(Instant.now().plus(ahead)));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(new CertPathTrustManagerParameters(rules));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(context).build();
    }

    private double daysLeft(HttpClient client, String role) throws Exception {
        return metric(client, "longboat_certificate_expiry_seconds{certificate=\"" + role + "\"}") / 86_400;
    }

    private double metric(HttpClient client, String series) throws Exception {
        return ask(client, "GET", "metrics", "")
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line ->
                        Double.parseDouble(line.substring(series.length()).replace("Inf", "Infinity")))
                .findFirst()
                .orElseThrow();
    }

    private String ask(HttpClient client, String method, String path, String body) throws Exception {
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/" + path))
                        .header("X-Longboat", "1")
                        .header("Authorization", "Bearer " + token)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return response.body();
    }
}
