package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.peers.SeedSource;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.S3Options;
import dev.longboat.s3.schedule.BackupPolicy;
import dev.longboat.server.backup.Founding;
import dev.longboat.server.config.BackupConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A founder waits for a bucket that is away, but not for a mistake in its settings.
final class FoundFromTest {
    @Test
    @Tag("ci")
    void bucketThatIsAway_isTemporary_butMissingKeysAreNot() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            URI endpoint = URI.create("http://127.0.0.1:" + notListening.getLocalPort());

            assertThat(failsTemporarily(endpoint, Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret")))
                    .isTrue();
            assertThat(failsTemporarily(endpoint, Map.of())).isFalse();
        }
    }

    private static boolean failsTemporarily(URI endpoint, Map<String, String> variables) throws IOException {
        S3Options options = new S3Options(variables, Optional.of(endpoint), false);
        try (SeedSource source = new Founding(
                new BackupConfig(
                        Optional.empty(),
                        new BackupPolicy(Duration.ZERO, KeepPolicy.DEFAULT, Duration.ofDays(7)),
                        options,
                        Optional.empty(),
                        BackupLocation.parse("s3://bucket/prefix"),
                        Duration.ZERO),
                Path.of("data"),
                Optional.empty())) {
            Exception failure = catchException(() -> source.open(_ -> {}));
            assertThat(failure).hasMessageContaining("s3://bucket/prefix");
            return source.isTemporary(failure);
        }
    }
}
