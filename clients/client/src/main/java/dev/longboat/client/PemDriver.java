package dev.longboat.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

    /// The content of a PEM file is ASCII in any encoding, so the other bytes are dropped: those of
    /// comments, byte order marks, and the zeros of UTF-16.
    static String text(byte[] pem) {
        return new String(pem, StandardCharsets.ISO_8859_1).replaceAll("[^\\x01-\\x7f]", "");
    }
}
