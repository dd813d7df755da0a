package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.ConditionType;
import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.server.config.Setting;
import dev.longboat.server.health.CertificateCheck;
import dev.longboat.server.health.HealthFinding;
import dev.longboat.server.node.RunningServer;
import dev.longboat.server.tls.Tls;
import dev.longboat.testkit.Installed;
import dev.longboat.testkit.SimClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the warnings about an operator's certificate that has intermediates.
@Tag("ci")
final class CertificateChainsTest {
    @TempDir
    Path folder;

    @Test
    void lostNameOrIssuer_andExpiredCrossSignature_areWarnings() throws Exception {
        authority("old", "-days 900");
        authority("root", "-days 1 -CA old.crt -CAkey old.key");
        authority("issuer", "-days 900 -CA root.crt -CAkey root.key");
        write("db.example", "issuer");
        Map<Setting, String> settings = Map.of(
                Setting.TLS_CERT,
                folder + "/server.crt",
                Setting.TLS_KEY,
                folder + "/server.key",
                Setting.INSECURE,
                "true",
                Setting.PUBLIC_NAME,
                "db.example,proxy.example");
        SimClock clock = new SimClock(Instant.now().plus(Duration.ofDays(2)).toEpochMilli());
        try (EtcdServers servers = new EtcdServers(folder)) {
            RunningServer server = servers.start(settings);
            CertificateCheck check = new CertificateCheck(
                    servers.config(settings),
                    server.protection().tls(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    server.protection().access(),
                    clock);

            assertThat(renew(check, "other.example", "issuer"))
                    .singleElement()
                    .asString()
                    .contains("without the name db.example.");
            assertThat(renew(check, "other.example"))
                    .singleElement()
                    .asString()
                    .contains("db.example and the certificate of its issuer.");
            assertThat(renew(check, "db.example", "issuer")).isEmpty();
            assertThat(renew(check, "db.example", "issuer", "root"))
                    .singleElement()
                    .asString()
                    .contains("CN=root in --tls-cert expired");
            assertThat(check.check())
                    .extracting(HealthFinding::type)
                    .containsExactly(ConditionType.CERTIFICATE_EXPIRING);
        }
    }

    private List<HealthFinding> renew(CertificateCheck check, String host, String... issuers) throws IOException {
        write(host, issuers);
        Tls tls = check.tls().orElseThrow();
        tls.look();
        tls.look();
        return check.check();
    }

    private void write(String host, String... issuers) throws IOException {
        KeyedCertificate leaf = new Authority(
                        KeyedCertificate.read(folder.resolve("issuer.crt"), folder.resolve("issuer.key")))
                .server(List.of(host), Instant.now());
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf.certificate()));
        for (String issuer : issuers) {
            chain.addAll(Certificates.read(folder.resolve(issuer + ".crt")));
        }
        new KeyedCertificate(leaf.key(), chain).write(folder.resolve("server.crt"), folder.resolve("server.key"));
    }

    private void authority(String name, String options) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Installed.program("openssl", "openssl").toString()));
        command.addAll(List.of(("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=" + name
                        + " -keyout " + name + ".key -out " + name + ".crt " + options)
                .split(" ")));
        Process openssl = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(openssl.waitFor()).as(output).isZero();
    }
}
