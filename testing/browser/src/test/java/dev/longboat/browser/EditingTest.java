package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.Value;
import dev.longboat.client.AccessCalls.Token;
import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whatever happens while somebody writes, nothing is lost.
final class EditingTest {
    private static final String FIELD = "textarea.value";

    private final Workplace workplace;
    private final ConsolePage page;

    EditingTest(@TempDir Path directory) throws IOException {
        workplace = Workplace.on(directory.resolve("data"));
        page = workplace.page();
    }

    @AfterEach
    void close() {
        workplace.close();
    }

    @Test
    void twoPeopleEditOneKey_theSecondSeesBothTexts_andBothStay() {
        try (LongboatClient other = workplace.server().client()) {
            other.put("soup", "salt, water");
            page.open("browse?key=soup");
            page.click("Edit");
            page.type(FIELD, "salt, water, fish");
            other.put("soup", "salt, wine");
            page.click("Save");
            page.sees(".notice", "Somebody has changed this key since.");
            page.sees(".diff .side", "wine");
            page.sees(".diff .side", "fish");
            assertThat(value(other, Key.of("soup"))).isEqualTo("salt, wine");

            page.click("Save mine");
            page.sees(".receipt", "Saved");
            assertThat(other.history(HistoryQuery.of(Key.of("soup"))).events().stream()
                            .map(KeyEvent.Put.class::cast)
                            .map(put -> put.pair().value().text()))
                    .containsExactly("salt, water, fish", "salt, wine", "salt, water");
        }
    }

    @Test
    void serverRestartsUnderAnOpenPage_theTextStays_andIsSaved() throws IOException {
        try (LongboatClient client = workplace.server().client()) {
            client.put("log", "day one");
        }
        page.open("browse?key=log");
        page.click("Edit");
        page.type(FIELD, "day one, storm");
        workplace.server().kill();
        page.sees(".stale", "The server cannot be reached");
        workplace.server().startAgain();
        soon(() -> assertThat(page.texts(".stale")).isEmpty());
        page.click("Save");
        page.sees(".receipt", "Saved");
        try (LongboatClient client = workplace.server().client()) {
            assertThat(value(client, Key.of("log"))).isEqualTo("day one, storm");
        }
    }

    @Test
    void serverRestartsUnderAWatch_everyChangeIsToldOnce() throws IOException {
        List<String> keys =
                IntStream.rangeClosed(10, 19).mapToObj(i -> "wave-" + i).toList();
        put(List.of("calm"));
        page.open("watch?prefix=wave");
        put(keys.subList(0, 5));
        page.sees(".change .key", "wave-14");
        workplace.server().kill();
        workplace.server().startAgain();
        put(keys.subList(5, 10));
        page.sees(".change .key", "wave-19");
        assertThat(page.texts(".change .key")).isEqualTo(keys.reversed());
    }

    private void put(List<String> keys) {
        try (LongboatClient client = workplace.server().client()) {
            keys.forEach(key -> client.put(key, "high"));
        }
    }

    @Test
    void loginEndsWhileSomebodyWrites_theTextStays_andIsSavedAfterTheNext() {
        String name = SampleStore.USER;
        String password = SampleStore.PASSWORD;
        String token;
        try (LongboatClient anybody = workplace.server().client()) {
            anybody.put("log", "day one");
            anybody.access().putUser(name, Optional.of(password), Optional.of(List.of("root")));
            token = anybody.access().login(name, password, Duration.ZERO).token();
        }
        try (LongboatClient client = workplace.server().client(token)) {
            Token own = client.access().tokens(Optional.empty()).getFirst();
            page.open("browse?key=log");
            page.signIn(name, password);
            page.click("Edit");
            page.type(FIELD, "day one, storm");
            client.access().tokens(Optional.empty()).stream()
                    .filter(other -> !other.equals(own))
                    .forEach(other -> client.access().revokeToken(other.id()));
            page.sees("dialog.login", "Password");
            page.signIn(name, password);
            page.click("Save");
            page.sees(".receipt", "Saved");
            assertThat(value(client, Key.of("log"))).isEqualTo("day one, storm");
        }
    }

    @Test
    void strangeKeys_areShown_andSavedByteByByte() {
        List<byte[]> keys = List.of(
                "two words".getBytes(UTF_8),
                "a//b/".getBytes(UTF_8),
                "<script>alert(1)</script>".getBytes(UTF_8),
                "50 % & more?at=r1#'\"".getBytes(UTF_8),
                "\ud83d\udea3".getBytes(UTF_8),
                new byte[] {0},
                new byte[] {(byte) 0xff, '/', (byte) 0xfe},
                "k".repeat(60_000).getBytes(UTF_8));
        try (LongboatClient client = workplace.server().client()) {
            for (byte[] bytes : keys) {
                Key key = Key.of(bytes);
                client.put(key, Value.of("found"));
                page.open("browse?key=" + HexFormat.of().withPrefix("%").formatHex(bytes));
                page.sees("pre.value", "found");
                page.click("Edit");
                page.type(FIELD, "changed");
                page.click("Save");
                page.sees("pre.value", "changed");
                assertThat(value(client, key)).isEqualTo("changed");
            }
            assertThat(client.stat().keys()).isEqualTo(keys.size());
        }
    }

    @Test
    void strangeValues_areShown_orTheWayToThemIs(@TempDir Path directory) throws IOException {
        Path film = Files.write(directory.resolve("film"), new byte[100_000_000]);
        new Lbclient(workplace.server().endpoint(), "").run("set", "film", "--file", film.toString());
        try (LongboatClient client = workplace.server().client()) {
            client.put("nested", "[".repeat(20_000) + "]".repeat(20_000));
            client.put(Key.of("bytes"), Value.of(new byte[] {(byte) 0xff, (byte) 0xc3}));
        }
        page.open("browse?key=film");
        page.sees(".command", "lbclient get film --out value");
        page.open("browse?key=nested");
        page.sees("pre.value", "[[[]]]");
        page.open("browse?key=bytes");
        page.sees("pre.value", "ff c3");
        assertThat(page.texts(".tools button")).doesNotContain("Edit");
    }

    @Test
    void command_isQuotedForTheBrowsersSystem() {
        try (LongboatClient client = workplace.server().client()) {
            client.put("Ada's \"key\"", "value");
        }
        page.open("browse?key=Ada's%20%22key%22");
        page.sees(".command", "lbclient get 'Ada'\\''s \"key\"'");
        workplace.browser().forget();
        workplace
                .browser()
                .driver()
                .executeCdpCommand(
                        "Emulation.setUserAgentOverride", Map.of("userAgent", "Mozilla/5.0 (Windows NT 10.0)"));
        page.open("browse?key=Ada's%20%22key%22");
        page.sees(".command", "lbclient get \"Ada's \"\"key\"\"\"");
    }

    private static String value(LongboatClient client, Key key) {
        return client.get(key).orElseThrow().value().text();
    }
}
