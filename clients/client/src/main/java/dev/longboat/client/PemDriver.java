package dev.longboat.client;

import dev.longboat.text.TextReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Reads the PEM files that a caller names in their options. Holds no state.
final class PemDriver {
    private PemDriver() {}

    static String read(Path file) throws IOException {
        return text(Files.readAllBytes(file));
    }

    /// Returns what a file has now; empty if it cannot be read, or is a pipe, which is read once.
    static Optional<String> readAgain(Path file) {
        try {
            return Files.isRegularFile(file) ? Optional.of(read(file)) : Optional.empty();
        } catch (IOException | IllegalStateException e) { // The latter, if a ZIP is closed.
            return Optional.empty();
        }
    }

    static String text(byte[] pem) {
        try (TextReader text = TextReader.of(new ByteArrayInputStream(pem), "PEM")) {
            return text.readPem();
        } catch (IOException e) {
            throw new UncheckedIOException("an array cannot fail to be read", e);
        }
    }
}
