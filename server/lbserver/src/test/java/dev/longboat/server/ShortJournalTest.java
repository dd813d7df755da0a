package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.client.LongboatClient;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts a real server on a store whose journal has lost its end.
@Tag("ci")
final class ShortJournalTest {
    @Test
    void shortJournal_isRefused_untilTheOptionAcceptsIt(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("data");
        try (Store store = Store.open(data, StoreOptions.tiny())) {
            store.put(Key.of("kept"), new byte[1]);
            store.put(Key.of("lost"), new byte[1]);
        }
        Path segment = data.resolve("journal/00000001.seg");
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 8192));
        try (ServerChild server = ServerChild.launch(data)) {
            assertThat(server.exitStatus()).isEqualTo(65);
            assertThat(server.log())
                    .contains(
                            "lbserver recover --data " + data + " --to " + data + ".recovered\n",
                            "A copy of a running store",
                            "--accept-short-journal");
        }
        try (ServerChild server = ServerChild.start(data, "--accept-short-journal");
                LongboatClient client = TestClients.connect(server.endpoint())) {
            assertThat(client.get("kept")).isPresent();
            assertThat(client.get("lost")).isEmpty();
        }
    }
}
