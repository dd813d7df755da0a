package dev.longboat.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A power cut neither loses the authority of a server nor stops its next start.
final class OwnCertificatesTest {
    private static final List<String> HOSTS = List.of("localhost");
    private static final List<String> FILES = List.of("authority.key", "authority.crt", "server.key", "server.crt");

    @TempDir
    Path data;

    /// These files are not on the simulated disk, so the flight recorder tells what was synced.
    @Test
    void firstStart_syncsEachFileAndItsName_beforeTheNext() throws IOException {
        Path flight = data.resolve("flight.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            OwnCertificates.open(data, HOSTS);
            recording.dump(flight);
        }
        List<String> synced = RecordingFile.readAllEvents(flight).stream()
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> Path.of(event.getString("path")))
                .filter(path -> path.startsWith(data))
                .map(path -> "/" + data.relativize(path).toString().replaceAll("\\d", ""))
                .toList();
        assertThat(synced)
                .containsExactly(
                        "/",
                        "/tls/.authority.key.new",
                        "/tls",
                        "/tls/.authority.crt.new",
                        "/tls",
                        "/tls/.server.key.new",
                        "/tls",
                        "/tls/.server.crt.new",
                        "/tls");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void startThatWasCutOff_isFinishedByTheNext(int written) throws Exception {
        String first = OwnCertificates.open(data, HOSTS).fingerprint();
        for (String name : FILES.subList(written, FILES.size())) {
            Files.delete(data.resolve("tls").resolve(name));
        }
        assertThat(start().equals(first)).as("the authority is kept").isEqualTo(written >= 2);
    }

    @Test
    void renewalThatWasCutOffAfterTheKey_isFinishedByTheNextStart() throws Exception {
        String first = start();
        Authority.create("other", Instant.now()).own().write(data.resolve("lost.crt"), data.resolve("tls/server.key"));
        assertThat(start()).isEqualTo(first);
    }

    /// Checks that a start ends with files that belong together, and returns their fingerprint.
    private String start() throws Exception {
        OwnCertificates own = OwnCertificates.open(data, HOSTS);
        Tls.open(own.files())
                .certificate()
                .verify(Certificates.read(data.resolve("tls/authority.crt"))
                        .getFirst()
                        .getPublicKey());
        return own.fingerprint();
    }
}
