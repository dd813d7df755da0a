package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import dev.longboat.web.Answer;
import dev.longboat.web.Request;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks which calls an event loop answers, and that nobody can tell it by the answer.
final class QuickCallsTest {
    private final OpenConsole console;
    private final Caller root;

    QuickCallsTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.tiny());
        root = console.root();
        root.send("PUT", "/value", "key", "a/b", "value", "old");
        root.send("PUT", "/value", "key", "a/b", "value", "new", "ttl", "1h");
        root.send("PUT", "/value", "key", "other", "value", "later");
    }

    @AfterEach
    void close() {
        console.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/value", "/value/raw"})
    void readFromMemory_isAnsweredLikeAnyOther(String path) throws InterruptedException {
        Request read = root.request("GET", path, Map.of("key", "a/b"), new byte[0]);
        assertThat(console.site.tryAnswer(read)).as("the first of its kind").isEmpty();
        Answer onThread = console.site.answer(read);
        assertThat(console.site.tryAnswer(read).orElseThrow().join())
                .usingRecursiveComparison()
                .isEqualTo(onThread);
        assertThat(console.resources.statistics().gets().sum()).isEqualTo(2);
    }

    @Test
    void readOfThePast_orWithoutTheRight_takesAThread() {
        root.get("/value", "key", "a/b");
        Request past = root.request("GET", "/value", Map.of("key", "a/b", "at", "r2"), new byte[0]);
        Request forbidden = console.anybody().request("GET", "/value", Map.of("key", "a/b"), new byte[0]);
        assertThat(console.site.tryAnswer(past)).isEmpty();
        assertThat(console.site.tryAnswer(forbidden)).isEmpty();
    }

    @Test
    void write_needsNoThread_andObeysItsRightsAndConditions() {
        byte[] body = "{\"key\": \"new\", \"value\": \"v\"}".getBytes(UTF_8);
        Request create = root.with("if-none-match", "*").request("PUT", "/value", Map.of(), body);
        Request forbidden = console.anybody().request("PUT", "/value", Map.of(), body);
        assertThat(console.site.tryAnswer(forbidden).orElseThrow()).isCompletedExceptionally();
        assertThat(console.site.tryAnswer(create).orElseThrow().join().status()).isEqualTo(200);
        assertThat(console.site.tryAnswer(create).orElseThrow().join().status()).isEqualTo(412);
    }
}
