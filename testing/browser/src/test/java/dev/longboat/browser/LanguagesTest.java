package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/// The console in Spanish and Portuguese, whose words are longer than the English ones.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LanguagesTest {
    /// Days of each kind that the clock names in its own way: by a word, by the day of the week, by
    /// a date, and by a date with its year.
    private static final List<Integer> DAYS_AGO = List.of(0, 1, 2, 3, 6, 7, 40, 364, 366, 800);

    private final SampleStore store;
    private final Workplace workplace;
    private final ConsolePage page;

    LanguagesTest(@TempDir Path directory) throws IOException {
        store = SampleStore.fill(directory.resolve("data"));
        workplace = Workplace.on(directory.resolve("data"));
        page = workplace.page();
        page.open("overview");
        page.signIn(SampleStore.USER, SampleStore.PASSWORD);
    }

    @AfterAll
    void close() {
        workplace.close();
    }

    private void speak(String language, String title) {
        workplace.browser().driver().executeScript("localStorage.setItem('language', arguments[0])", language);
        page.open("overview");
        page.reload();
        page.sees("nav a", title);
    }

    @ParameterizedTest
    @CsvSource({"es, Resumen", "pt, Visão geral"})
    void everyScreen_isWhole(String language, String title) throws IOException {
        Inspection inspection = new Inspection(workplace.browser());
        speak(language, title);
        String folder = "browse?prefix=" + SampleStore.FOLDER;
        String then = "at=r" + store.revision();
        List<String> places = List.of(
                "overview",
                "overview?" + then,
                folder,
                folder + "&" + then,
                folder + "&revert=1&" + then,
                folder + "&view=log",
                folder + "&view=log&change=" + (store.revision() + 1),
                folder + "&dialog=delete",
                "history?key=prices/rope",
                "watch",
                "cluster",
                "storage",
                "slow",
                "access",
                "access?part=roles",
                "access?part=audit",
                "settings");
        List<String> faults = new ArrayList<>();
        for (int width : List.of(1280, 390)) {
            workplace.browser().look(width, 844, false);
            for (String place : places) {
                page.open(place);
                soon(() -> assertThat(page.texts("h1, dialog h2")).isNotEmpty());
                soon(() -> assertThat(page.texts(".waiting")).isEmpty());
                inspection.faults().forEach(fault -> faults.add(place + ", " + width + " px: " + fault));
            }
        }
        assertThat(faults).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"en, Overview", "es, Resumen", "pt, Visão geral"})
    void everyDayThatTheClockWrites_canBeTyped(String language, String title) {
        speak(language, title);
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        for (int days : DAYS_AGO) {
            Instant moment =
                    now.minusDays(days).with(LocalTime.of(0, 0, days % 60)).toInstant();
            page.open("cluster?at=" + moment);
            soon(() -> assertThat(page.texts(".in-past")).isNotEmpty());
            String written = workplace
                    .browser()
                    .texts("return [document.getElementById('moment').value]")
                    .getFirst();
            leaveThePast();
            page.type("#moment", written);
            page.press(Keys.ENTER);
            soon(() -> assertThat(page.place()).describedAs(written).isEqualTo("cluster?at=" + moment));
            leaveThePast();
        }
    }

    private void leaveThePast() {
        page.press(Keys.ESCAPE);
        soon(() -> assertThat(page.texts(".in-past")).isEmpty());
    }
}
