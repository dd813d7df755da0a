package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/// Somebody finds an accident in a folder's log, and takes all of it back.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class FolderLogTest {
    private final Workplace workplace;
    private final Browser browser;
    private final ConsolePage page;
    private final LongboatClient client;

    FolderLogTest(@TempDir Path directory) throws IOException {
        workplace = Workplace.on(directory.resolve("data"));
        browser = workplace.browser();
        page = workplace.page();
        client = workplace.server().client();
    }

    @BeforeEach
    void leaveThePage() {
        browser.driver().get("about:blank");
    }

    @AfterAll
    void close() {
        client.close();
        workplace.close();
    }

    /// Checks what is on the screen, on a phone and on a desktop.
    private void inspect(String name) throws IOException {
        var _ = browser.messages(); // The browser logs each refusal, and these were wanted.
        for (int width : List.of(390, 1280)) {
            browser.look(width, 800, false);
            browser.picture(name + "-" + width);
            assertThat(new Inspection(browser).faults()).as(name + width).isEmpty();
        }
    }

    /// Writes the keys with some numbers, in transactions of at most 128.
    private void inBatches(String prefix, int from, int to, Function<String, Operation> write) {
        for (int first = from; first < to; first += 128) {
            client.commit(Transaction.of(IntStream.range(first, Math.min(to, first + 128))
                    .mapToObj(i -> write.apply(prefix + (10_000 + i)))
                    .toArray(Operation[]::new)));
        }
    }

    private String valueOf(String key) {
        return client.get(key).map(it -> it.value().text()).orElse("missing");
    }

    private void tick(String name) {
        soon(() -> browser.driver().findElement(By.name(name)).sendKeys(Keys.SPACE));
    }

    @Test
    void folderOfSeveralRevisions_isDeletedWithAMessage_andUndoneFromTheReceipt() throws IOException {
        inBatches("big/", 0, 2500, key -> Operation.put(key, "v"));
        client.put("big/session", "on", Duration.ofHours(1));
        long full = client.stat().revision();
        page.open("browse?prefix=big/");
        page.click("Delete folder");
        page.type("dialog [name=message]", "Tidy up");
        inspect("delete-folder");
        page.click("Delete");
        page.sees(".receipt", "Deleted 2,501 keys in big/");
        page.sees(".empty", "Tidy up");
        assertThat(client.stat().revision()).isGreaterThan(full + 1);

        page.click("Undo");

        page.sees(".receipt", "Undone: 2,501 keys");
        assertThat(List.of(valueOf("big/10000"), valueOf("big/12499"))).containsOnly("v");
        assertThat(client.get("big/session").orElseThrow().version().lease()).isNotZero();
        page.click("Log");
        page.sees(".log li:nth-child(1)", "Undoes " + (full + 1));
        page.sees(".log li:nth-child(2)", "Tidy up");
    }

    @Test
    void seeBefore_reachesBeforeAllBatchesOfAScript_andNotToWhatWasDeletedEarlier() {
        inBatches("script/", 0, 500, key -> Operation.put(key, "v"));
        client.commit(Transaction.of(new Operation.Delete(KeyRange.between("script/10000", "script/10200"))));
        inBatches("script/", 200, 500, Operation::delete);
        page.open("overview");
        page.sees("td", "deleted 44 keys");
        soon(() ->
                browser.driver().findElement(By.cssSelector("td button.link")).click());
        page.sees(".folder .title", "300 keys");

        page.open("browse?prefix=script/");
        page.sees(".empty", "300 keys were deleted");
        page.click("See before");
        page.sees(".folder .title", "300 keys");
        page.click("Bring this folder back");
        page.click("Bring back 300 keys");

        page.sees(".receipt", "script/ is back: 300 keys");
        assertThat(List.of(valueOf("script/10199"), valueOf("script/10200"))).containsExactly("missing", "v");
    }

    @Test
    void change_showsItsDiffAndItsConflicts_andSkipsThemOnlyWhenTold() throws IOException {
        client.commit(Transaction.of(Operation.put("bank/a", "100"), Operation.put("bank/b", "0")));
        Note rent = Note.of("Pay the rent of the boathouse for March").forPerson("eva");
        client.commit(Transaction.of(Operation.put("bank/a", "70"), Operation.put("bank/b", "30"))
                .noting(rent));
        client.put("bank/b", "31");
        page.open("browse?prefix=bank/");
        page.click("Log");
        page.sees(".log li:nth-child(2)", "Somebody for eva");
        inspect("log");

        browser.driver().findElement(By.cssSelector(".log li:nth-child(2) a")).sendKeys(Keys.ENTER);
        page.sees("dialog .left-alone", "Changed since (1): bank/b");
        soon(() -> browser.driver()
                .findElement(By.cssSelector(".plan-item button"))
                .click());
        page.sees("dialog .diff", "100");
        assertThat(page.texts("dialog footer button:disabled")).containsExactly("Undo 1 key");
        inspect("change");
        tick("skip_conflicts");
        page.type("dialog [name=message]", "Paid twice");
        page.click("Undo 1 key");

        page.sees(".receipt.partial", "Undone in part: 1 key");
        page.sees(".receipt .left-alone", "bank/b");
        page.sees(".log li:nth-child(1)", "Paid twice");
        inspect("undone-in-part");
        assertThat(List.of(valueOf("bank/a"), valueOf("bank/b"))).containsExactly("100", "31");
        page.open("history?key=bank/a");
        page.sees(".versions q", "Pay the rent");
    }

    @Test
    void undoOfAReceipt_thatMeetsAConflict_writesNothing_andLeadsToIt() {
        inBatches("late/", 0, 2, key -> Operation.put(key, "v"));
        page.open("browse?prefix=late/");
        page.click("Delete folder");
        page.click("Delete");
        page.sees(".receipt", "Deleted 2 keys");
        client.put("late/10001", "theirs");

        page.click("Undo");
        page.click("See the conflicts");

        page.sees("dialog .left-alone", "late/10001");
        assertThat(valueOf("late/10000")).isEqualTo("missing");
    }

    @Test
    void doubleClick_sendsOneRequest_andKeepsTheUndo() throws IOException {
        client.put("twice", "v");
        page.open("browse?key=twice");
        page.sees("pre.value", "v");
        page.type("[name=message]", "Once");
        inspect("key");
        browser.delayAnswers(Duration.ofMillis(300));
        doubleClick("button.danger");
        page.sees(".receipt", "Deleted at");
        browser.delayAnswers(Duration.ZERO);
        doubleClick(".receipt .button:not(.plain)");

        page.sees(".receipt:not(.refused)", "Undone: 1 key");
        page.sees("pre.value", "v");
        assertThat(browser.messages()).isEmpty();
        page.click("History");
        soon(() -> assertThat(page.texts(".versions li")).hasSize(3).anyMatch(it -> it.contains("Once")));
    }

    @Test
    void slider_snapsToTheNearestOfTwoDots() {
        inBatches("dots/", 0, 5, key -> Operation.put(key, "first"));
        long first = client.stat().revision();
        Instant later = Instant.now().plusSeconds(1);
        soon(() -> assertThat(Instant.now()).isAfter(later));
        inBatches("dots/", 0, 5, key -> Operation.put(key, "second"));
        Instant second = Instant.ofEpochMilli(
                client.get("dots/10000").orElseThrow().version().stampMs());
        page.open("browse?prefix=dots/&span=15m");
        soon(() -> assertThat(page.texts(".track .large")).hasSize(2));

        soon(() -> {
            page.dragTo(second.plusSeconds(1));
            assertThat(page.texts(".moment p")).anyMatch(it -> it.endsWith("Revision " + first));
        });
    }

    private void doubleClick(String selector) {
        new Actions(browser.driver())
                .doubleClick(browser.driver().findElement(By.cssSelector(selector)))
                .perform();
    }

    @Test
    void typedMoment_isReadByTheServer_andAKeyComesBeforeAMoment() {
        inBatches("0/10.0.0.1/", 0, 20, key -> Operation.put(key, "v"));
        client.put("10.0.0.1", "a host");
        page.open("cluster");
        for (String wrong : List.of("14.03", "2026-02-31", "25:99")) {
            page.type("#moment", wrong);
            page.press(Keys.ENTER);
            page.sees(".hint.wrong", "Not one moment");
            assertThat(page.place()).isEqualTo("cluster");
            page.press(Keys.TAB);
        }
        Instant earliest = Instant.now().minus(Duration.ofMinutes(91));
        page.type("#moment", "1.5h");
        page.press(Keys.ENTER);
        soon(() -> assertThat(Instant.parse(page.place().substring("cluster?at=".length())))
                .isBetween(earliest, Instant.now().minus(Duration.ofMinutes(89))));

        page.press(Keys.ESCAPE);
        page.click("Find");
        page.type(".palette input", "10.0.0.1" + Keys.ENTER);
        page.sees("pre.value", "a host");

        page.open("browse?prefix=0/");
        page.click("Undo revisions");
        page.type("[name=revisions]", "2,008");
        page.sees("dialog .refused", "2,008 is ambiguous");
    }
}
