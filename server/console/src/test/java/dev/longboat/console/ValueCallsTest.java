package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimDisk;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Reads values and their histories, and checks how much of them an answer carries.
final class ValueCallsTest {
    private final OpenConsole console =
            new OpenConsole(new SimDisk(), StoreOptions.defaults().withMemoryBytes(32 << 20));
    private final Caller page = console.anybody();

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void download_isNamedAfterTheEndOfItsKey() {
        Map.of("a/b/é *+.txt", "%C3%A9%20%2A%2B.txt", "folder/", "value", "cut" + "n".repeat(100), "n".repeat(100))
                .forEach((key, name) -> {
                    console.store.put(key, "v");
                    assertThat(page.get("/value/raw", "key", key).header("Content-Disposition"))
                            .isEqualTo("attachment; filename*=UTF-8''" + name);
                });
    }

    @Test
    void downloadAboveTheLimit_isRefused() {
        console.store.put(Key.of("a"), new byte[(16 << 20) + 1]);
        assertThatThrownBy(() -> page.get("/value/raw", "key", "a"))
                .hasMessage("the value has 16777217 bytes, more than 16777216; lbclient get reads it in pieces");
    }

    @Test
    void downloadForWhichThereIsNoRoom_isRefused() {
        console.store.put(Key.of("a"), new byte[20_000]);
        console.budget.open().take(console.budget.bytesMax());
        assertThatThrownBy(() -> page.get("/value/raw", "key", "a")).hasMessageContaining("bytes under way");
    }

    @Test
    void conflict_tellsWhatHasBecomeOfTheKey() {
        long now = console.store.put("a", "1").revision();
        assertThatThrownBy(() -> page.send("PUT", "/value", "key", "a", "value", "2", "if_revision", 0))
                .hasMessageEndingWith("it has revision " + now + " now");
        console.store.delete("a");
        assertThatThrownBy(() -> page.send("PUT", "/value", "key", "a", "value", "2", "if_revision", now))
                .hasMessageEndingWith("it does not exist now");
    }

    @Test
    void history_tellsWhereItEnds_andIsNotFoundForAnUnknownKey() {
        long first = console.store.put("a", "1").revision();
        console.store.put("a", "2");
        assertThat(page.get("/history", "key", "a", "limit", 1).at("/more")).isEqualTo("true");
        assertThat(page.get("/history", "key", "a", "limit", 2).at("/more")).isEmpty();
        assertThat(page.get("/history", "key", "a", "before", first).at("/events"))
                .isEqualTo("[]");
        assertThat(page.get("/history", "key", "b").status()).isEqualTo(404);
    }

    @Test
    void history_leavesOutTheValuesBeyondAMebibyte() {
        IntStream.range(0, 129).forEach(_ -> console.store.put("a", "v".repeat(8 << 10)));
        Told history = page.get("/history", "key", "a");
        assertThat(history.at("/events/127/value")).hasSize(8 << 10);
        assertThat(history.at("/events/128/value_omitted")).isEqualTo("true");
    }

    @Test
    void valueThatIsTooLong_asBytesOrAsJson_isLeftOut() {
        for (String value : List.of("v".repeat((1 << 20) + 1), "\0".repeat(1 << 19))) {
            console.store.put("a", value);
            assertThat(page.get("/value", "key", "a").at("/value_omitted")).isEqualTo("true");
        }
    }

    @Test
    void list_showsTheBeginningsOfValues_inWholeCharacters() {
        byte[] noText = new byte[201];
        noText[0] = (byte) 0xff;
        console.store.put(Key.of("a"), noText);
        console.store.put("b", "v".repeat(197) + "🦊");
        console.store.put("c", "v".repeat(200));
        Told list = page.get("/entries");
        assertThat(list.at("/rows/0/value_base64")).asBase64Decoded().isEqualTo(Arrays.copyOf(noText, 200));
        assertThat(list.at("/rows/1/value")).isEqualTo("v".repeat(197));
        assertThat(list.document().path("rows").valueStream().map(row -> row.has("value_cut")))
                .containsExactly(true, true, false);
    }

    @Test
    void downloadOfABinaryKey_isNamedWithAReplacement() {
        console.store.put(Key.of(new byte[] {'a', (byte) 0xff}), new byte[] {1});
        assertThat(page.get("/value/raw", "key_base64", "Yf8").header("Content-Disposition"))
                .isEqualTo("attachment; filename*=UTF-8''a%EF%BF%BD");
    }
}
