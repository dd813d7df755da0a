package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/// Somebody brings keys into a young store, by hand and from files, and takes them out again.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NewKeysTest {
    private final Path directory;
    private final Workplace workplace;
    private final ConsolePage page;
    private final LongboatClient client;

    NewKeysTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        workplace = Workplace.on(directory.resolve("data"));
        page = workplace.page();
        client = workplace.server().client();
    }

    @AfterAll
    void close() {
        client.close();
        workplace.close();
    }

    /// Checks what is on the screen, on a desktop and on a phone.
    private void inspect(String name) throws IOException {
        Browser browser = workplace.browser();
        var _ = browser.messages(); // The browser logs each refusal, and these were wanted.
        for (int width : List.of(390, 1280)) {
            browser.look(width, 800, false);
            assertThat(new Inspection(browser).faults()).as(name + width).isEmpty();
            browser.picture(name + "-" + width);
        }
    }

    /// The receipt of an earlier test may still be shown, so this first waits for the dialog to go.
    private void awaitImportOfOneKey() {
        soon(() -> assertThat(page.texts("dialog")).isEmpty());
        page.sees(".receipt", "Imported 1 key");
    }

    private String valueOf(String key) {
        return client.get(key).orElseThrow().value().text();
    }

    @Test
    void missingKey_isCreated_andOneThatCameMeanwhileIsReplacedOnlyByASecondClick() throws IOException {
        page.open("browse?key=limits");
        page.sees(".pair", "There is no such key");
        page.click("New key");
        page.type("dialog textarea", "{\"rps\": 400,");
        page.sees("dialog .notice", "not valid JSON");
        client.put("limits", "theirs");

        page.click("Save anyway");
        page.sees("dialog .notice", "This key exists already: theirs");
        assertThat(valueOf("limits")).isEqualTo("theirs");
        inspect("new-key");

        page.type("dialog textarea", "{\"rps\": 400}");
        page.click("Replace its value");
        page.sees("pre.value", "400");
        page.click("Edit");
        page.type("textarea", "rps: 400");
        page.sees(".tools .refused", "not valid JSON");
        page.click("Cancel");
    }

    @Test
    void file_becomesAValue_withATimeToLive() throws IOException {
        byte[] bytes = {(byte) 0x89, 'P', 0, '\r', '\n'};
        page.open("browse?prefix=img/");
        page.click("New key");
        page.click("File");
        page.choose(Files.write(directory.resolve("logo.png"), bytes));
        page.type("[name=ttl]", "1h");
        page.click("Create");

        page.sees(".facts", "Lease");
        assertThat(client.get("img/logo.png").orElseThrow().value().bytes()).isEqualTo(bytes);
    }

    @Test
    void import_namesABadLine_showsWhatChanges_isUndone_andItsPastIsExported() throws IOException {
        client.put("shop/rope", "9");
        page.open("browse?prefix=shop/");
        page.click("Import");
        page.choose(Files.writeString(directory.resolve("bad.env"), "A=1\nno assignment\n"));
        page.sees("dialog .refused", "line 2: expected NAME=VALUE");
        page.choose(
                Files.writeString(directory.resolve("prices.csv"), "key;value\r\nrope;1.10\r\noar;007\r\n", UTF_16));
        page.sees(".plan-item.changed", "9 → 1.10");
        inspect("import");

        client.put("shop/oar", "theirs");
        page.click("Import 2 keys");
        page.sees(".plan-item.changed", "theirs → 007");
        assertThat(valueOf("shop/rope")).isEqualTo("9");
        page.click("Import 2 keys");
        page.sees(".receipt", "Imported 2 keys");
        long imported = client.stat().revision();
        inspect("imported");
        page.click("Undo");
        page.sees(".receipt", "Undone");
        assertThat(valueOf("shop/rope")).isEqualTo("9");

        page.open("settings");
        soon(() -> assertThat(page.texts(".receipt span")).isEmpty());

        Path downloads = Files.createDirectory(directory.resolve("downloads"));
        workplace
                .browser()
                .driver()
                .executeCdpCommand(
                        "Browser.setDownloadBehavior",
                        Map.of("behavior", "allow", "downloadPath", downloads.toString()));
        page.open("browse?prefix=shop/&at=r" + imported);
        page.click("Export");
        page.sees("dialog p", "2 keys");
        page.click("CSV");
        inspect("export");
        page.click("Download");
        soon(() -> assertThat(downloads.resolve("export-r" + imported + ".csv"))
                .content()
                .contains("\noar,'007", "\nrope,'1.10"));
    }

    @Test
    void replace_showsWhatItDeletes_andAnExportWhatItCannotHold() throws IOException {
        client.put("conf/old", "gone");
        page.open("browse?prefix=conf/");
        page.click("Import");
        page.choose(Files.writeString(directory.resolve("a.yml"), "db: {port: 80}\n---\ndb: {port: 81}\n"));
        page.sees("dialog .refused", "a second document begins; choose by “Document number”");
        page.type("[name=document]", "2");
        page.sees(".plan-items", "stay, such as conf/old");
        workplace.browser().driver().findElement(By.name("replace")).click();
        page.sees(".plan-item.deleted", "gone");
        inspect("replace");
        page.click("Import 1 key, delete 1 key");
        awaitImportOfOneKey();
        assertThat(valueOf("conf/db/port")).isEqualTo("81");
        assertThat(client.get("conf/old")).isEmpty();

        page.click("Export");
        page.click(".env");
        page.sees("dialog .refused", "is no name of a variable");
    }

    @Test
    void fileThatIsChosenAgain_isReadAgain_andItsProblemsNameTheFieldsOfThePage() throws IOException {
        page.open("browse?prefix=again/");
        page.click("Import");
        Path file = Files.writeString(directory.resolve("again.env"), "A=1\nA=2\n");
        page.choose(file);
        page.sees("dialog .refused", "line 2: the key “again/A” is in line 1 too; tick “A key that comes twice");
        page.choose(Files.writeString(file, "A=first\n"));
        page.sees(".plan-item", "first");
        page.choose(Files.writeString(file, "A=second\n"));
        page.sees(".plan-item", "second");

        page.click("Import 1 key");

        awaitImportOfOneKey();
        assertThat(valueOf("again/A")).isEqualTo("second");
    }

    @Test
    void diffOfJson_marksOnlyWhatChanged_whateverTheLengthAndTheOrder() {
        String middle =
                IntStream.range(0, 700).mapToObj(i -> "\"m" + i + "\":" + i).collect(joining(","));
        client.put("doc", "{\"a\":\"one red ship two\",\"b\":true," + middle + ",\"y\":1}");
        client.put("doc", "{\"a\": \"six red ship ten\", " + middle + ", \"y\": 1, \"b\": true, \"z\": 2}");

        page.open("history?key=doc");

        soon(() -> assertThat(page.texts(".line.added")).containsExactly("\"a\": \"six red ship ten\",", "\"z\": 2"));
        assertThat(page.texts(".line.removed")).hasSize(1);
        assertThat(page.texts(".added mark")).containsExactly("six", "ten");
    }

    @Test
    void names_showTheirBlanks_andSearchFindsValuesInAnyCase() {
        client.put("town/city", "Oslo");
        client.put("town/ city ", "Bergen");
        page.open("browse?prefix=town/");
        page.sees(".tree a", "␣city␣");

        page.type("input[type=search]", "BERGEN");

        soon(() -> assertThat(page.texts("a.row .key")).containsExactly("␣city␣"));
    }

    @Test
    void deletedFolder_offersTheMomentBefore_onAShortSlider() {
        client.put("gone/a", "1");
        client.delete("gone/a");
        page.open("browse?prefix=gone/");

        page.click("See before");

        page.sees(".folder .title", "1 key");
        assertThat(page.span()).isLessThan(Duration.ofHours(1));
    }
}
