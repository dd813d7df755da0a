package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Damages rows of a stopped server for good, and salvages its store. Holds no state.
final class LostRows {
    private LostRows() {}

    /// Spoils a text wherever the files have it, and returns the advice of the salvage.
    static List<String> salvage(Path data, String text, Path target) throws IOException {
        try (Store store = Store.open(data, StoreOptions.defaults())) {
            store.space().vacuum().join();
        }
        int spoilt = 0;
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (bytes.contains(text)) {
                    Files.writeString(
                            file, bytes.replace(text, "#".repeat(text.length())), StandardCharsets.ISO_8859_1);
                    spoilt++;
                }
            }
        }
        assertThat(spoilt).isPositive();
        return StoreRecovery.salvage(data, target, _ -> {}, _ -> {}).advice();
    }
}
