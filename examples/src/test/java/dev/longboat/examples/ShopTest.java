package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The shop prints the same on both kinds of store (X1), and runs again on what it has left (X2).
@Tag("ci")
final class ShopTest {
    @Test
    void example_saysTheSame_embeddedAndServed_andAgainOverWhatItLeft(@TempDir Path directory) throws IOException {
        try (TypedStore embedded = Store.inMemory();
                ServedStore server = ServedStore.start(directory);
                TypedStore client = LongboatClient.connect(server.endpoint(), ClientContract.PATIENT)) {
            for (TypedStore store : List.of(embedded, client)) {
                assertThat(said(store)).isEqualTo("""
                        logged in: true
                        logged in: false
                        visit 1
                        paid 30: true
                        paid 500: false
                        account/ada has 70
                        account/bob has 30
                        working on pack
                        working on ship
                        """);
                assertThat(said(store)).contains("visit 2", "ada has 40");
            }
        }
    }

    private static String said(TypedStore store) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Shop.run(store, new PrintStream(bytes, true, UTF_8));
        return bytes.toString(UTF_8);
    }
}
