package dev.longboat.client;

import dev.longboat.text.TextReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Reads the PEM files that a caller names in their options, and reads them again. Safe for
/// concurrent use.
///
/// The released record [TlsSettings] has only texts. So the file of a text is remembered here, by
/// the identity of its string and for as long as that lives.
final class FileDriver {
    private static final Queue<Source> SOURCES = new ConcurrentLinkedQueue<>();

    private record Source(WeakReference<String> text, Path file) {}

    private FileDriver() {}

    static String read(Path file) throws IOException {
        String text = text(Files.readAllBytes(file));
        SOURCES.removeIf(source -> source.text().refersTo(null));
        if (!text.isEmpty() && Files.isRegularFile(file)) { // A pipe can be read only once.
            SOURCES.add(new Source(new WeakReference<>(text), file));
        }
        return text;
    }

    /// Returns what the file of a text has now; empty if it came from none, or that cannot be read.
    static Optional<String> readAgain(String text) {
        for (Source source : SOURCES) {
            if (source.text().refersTo(text)) {
                try {
                    return Optional.of(text(Files.readAllBytes(source.file())));
                } catch (IOException | IllegalStateException e) { // The latter, if a ZIP is closed.
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    static String text(byte[] pem) {
        try (TextReader text = TextReader.of(new ByteArrayInputStream(pem), "PEM")) {
            return text.readPem();
        } catch (IOException e) {
            throw new UncheckedIOException("an array cannot fail to be read", e);
        }
    }
}
