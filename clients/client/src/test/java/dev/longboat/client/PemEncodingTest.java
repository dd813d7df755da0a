package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests PEM files that were saved on Windows.
final class PemEncodingTest {
    private static final String PEM = "-----BEGIN CERTIFICATE-----\r\nAAAA\r\n-----END CERTIFICATE-----\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void fileWithAByteOrderMark_givesTheSameSettings(Charset charset, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("pem"), "\ufeff" + PEM, charset);

        assertThat(ClientOptions.DEFAULTS
                        .withTrust(file)
                        .withCertificate(file, file)
                        .tls())
                .extracting(TlsSettings::authorities, TlsSettings::certificate, TlsSettings::key)
                .containsExactly(PEM, PEM, PEM);
    }
}
