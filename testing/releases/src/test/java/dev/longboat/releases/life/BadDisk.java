package dev.longboat.releases.life;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Damages the files of a stopped store. Each use writes some *fragile* values, which an event
/// finds by a mark, so that it hits every use without knowing any. Holds no state.
final class BadDisk {
    static final String FRAGILE = "FRAGILE-";

    private BadDisk() {}

    static String fragile(String label) {
        return marked(FRAGILE, label);
    }

    /// Returns a value that is so long that only the journal has it.
    static String marked(String mark, String label) {
        return label + "-" + mark + "x".repeat(600);
    }

    /// Changes a byte of every value with a mark.
    static void damageValues(Path data, String mark) throws IOException {
        int count = 0;
        for (Path segment : files(data.resolve("journal"))) {
            String bytes = Files.readString(segment, ISO_8859_1);
            for (int at = bytes.indexOf(mark); at >= 0; at = bytes.indexOf(mark, at + 1)) {
                flip(segment, at);
                count++;
            }
        }
        assertThat(count).as("values with %s in %s", mark, data).isPositive();
    }

    /// Changes a byte of the manifest's head, so that the store does not start.
    static void damageManifest(Path data) throws IOException {
        flip(files(data.resolve("manifest")).getLast(), 20);
    }

    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static void flip(Path path, long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            int good = file.read();
            file.seek(offset);
            file.write(good ^ 1);
        }
    }
}
