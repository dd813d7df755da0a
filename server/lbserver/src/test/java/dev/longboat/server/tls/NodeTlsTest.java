package dev.longboat.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.certs.Authority;
import dev.longboat.proto.v1.ShownCertificate;
import dev.longboat.server.config.ServerConfig.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keeps the certificates of clients over a restart.
final class NodeTlsTest {
    @Test
    void laterUse_ofAKnownCertificate_outlastsARestart_andADamagedLine(@TempDir Path data) throws IOException {
        TlsFiles files = OwnCertificates.open(data, List.of("localhost")).files();
        Authority issuer = Authority.find(data.resolve("tls")).orElseThrow();
        List<X509Certificate> chain = issuer.client("web", Instant.now()).chain();
        Tls tls = Tls.open(files);
        NodeTls before = new NodeTls(data, tls, Optional.empty(), _ -> true);
        for (long millis : List.of(1000L, 2000L)) {
            var _ = tls.clients().note(chain, millis);
            before.save();
        }
        Files.writeString(data.resolve("tls/clients"), "damaged\n", StandardOpenOption.APPEND);

        NodeTls after = new NodeTls(data, Tls.open(files), Optional.empty(), _ -> true);
        after.load();

        assertThat(after.shown(issuer.own().certificate()))
                .extracting(ShownCertificate::getSeenMillis)
                .containsExactly(2000L);
    }
}
