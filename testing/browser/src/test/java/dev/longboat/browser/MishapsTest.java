package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the page does when an answer is late, when others are faster, and when the store has
/// forgotten what is asked for.
final class MishapsTest {
    private static final String FIELD = "textarea.value";

    private final Path data;
    private final Workplace workplace;
    private final ConsolePage page;

    MishapsTest(@TempDir Path directory) throws IOException {
        data = directory.resolve("data");
        workplace = Workplace.on(data);
        page = workplace.page();
    }

    @AfterEach
    void close() {
        workplace.close();
    }

    @Test
    void textIsTypedDuringASave_theFieldTakesNone_soNothingIsLost() {
        try (LongboatClient client = workplace.server().client()) {
            client.put("log", "day one");
            page.open("browse?key=log");
            page.click("Edit");
            page.type(FIELD, "day one, storm");
            workplace.browser().delayAnswers(Duration.ofSeconds(2));
            page.click("Save");
            page.type(FIELD, "lost");
            assertThat(workplace.browser().texts("return [document.querySelector(arguments[0]).value]", FIELD))
                    .containsExactly("day one, storm");
            workplace.browser().delayAnswers(Duration.ZERO);
            page.sees(".receipt", "Saved");
            assertThat(value(client, "log")).isEqualTo("day one, storm");
        }
    }

    @Test
    void undoFindsNoServer_itsButtonStays_andWorksLater() throws IOException {
        try (LongboatClient client = workplace.server().client()) {
            client.put("log", "day one");
            page.open("browse?key=log");
            page.click("Delete");
            page.sees(".receipt", "Undo");
            workplace.server().kill();
            page.click("Undo");
            page.sees(".receipt.refused", "Undo");
            workplace.server().startAgain();
            soon(() -> assertThat(page.texts(".stale")).isEmpty());
            page.click("Undo");
            page.sees(".receipt", "Undone");
            assertThat(value(client, "log")).isEqualTo("day one");
        }
    }

    @Test
    void somebodyElseSignsIn_andGetsNothingOfWhatWasOpen() {
        String password = SampleStore.PASSWORD;
        String token;
        try (LongboatClient anybody = workplace.server().client()) {
            anybody.put("log", "day one");
            anybody.access().putUser("eva", Optional.of(password), Optional.of(List.of("root")));
            token = anybody.access().login("eva", password, Duration.ZERO).token();
        }
        try (LongboatClient client = workplace.server().client(token)) {
            client.access().putUser("ada", Optional.of(password), Optional.of(List.of("root")));
            String own = client.access().tokens(Optional.empty()).getFirst().id();
            page.open("browse?key=log");
            page.signIn("eva", password);
            page.click("Edit");
            page.type(FIELD, "what eva thinks");
            client.access().tokens(Optional.empty()).stream()
                    .filter(other -> !other.id().equals(own))
                    .forEach(other -> client.access().revokeToken(other.id()));
            page.sees("dialog.login", "Password");
            page.signIn("ada", password);
            page.sees("pre.value", "day one");
            assertThat(page.texts(FIELD)).isEmpty();
            assertThat(value(client, "log")).isEqualTo("day one");
        }
    }

    @Test
    void somebodyChangesAKeyAfterThePreview_nothingIsBroughtBack_untilTheNewPlanIsSeen() {
        try (LongboatClient client = workplace.server().client()) {
            client.put("harbour/1", "a boat");
            long before = client.stat().revision();
            client.delete(Key.of("harbour/1"));
            page.open("browse?prefix=harbour/&revert=1&at=r" + before);
            page.sees(".plan", "1");
            client.put("harbour/2", "a ship");
            page.click("Bring back 1 key");
            page.sees("dialog .refused", "Somebody has changed this meanwhile");
            assertThat(client.get("harbour/1")).isEmpty();

            page.click("Bring back 2 keys");
            page.sees(".receipt", "harbour/ is back");
            assertThat(value(client, "harbour/1")).isEqualTo("a boat");
            assertThat(client.get("harbour/2")).isEmpty();
        }
    }

    @Test
    void keyWithATimeToLive_returns_andOneOfAGrantedLeaseIsNamedInThePlanAndTheReceipt() {
        try (LongboatClient client = workplace.server().client()) {
            client.put("harbour/boat", "a boat", Duration.ofHours(1));
            client.put(Operation.put("harbour/pilot", "on duty")
                    .living(Lifetime.ofLease(client.grant(Duration.ofHours(1)).id())));
            long before = client.stat().revision();
            client.commit(Transaction.of(new Operation.Delete(KeyRange.prefix("harbour/"))));
            page.open("browse?prefix=harbour/&revert=1&at=r" + before);
            page.sees("dialog .left-alone", "which never return (1): harbour/pilot");

            page.click("Bring back 1 key");
            page.sees(".receipt", "harbour/ is only partly back: 1 key");
            page.sees(".receipt .left-alone", "harbour/pilot");
            assertThat(value(client, "harbour/boat")).isEqualTo("a boat");
            assertThat(client.get("harbour/pilot")).isEmpty();
        }
    }

    @Test
    void storeForgetsWhatAWatchHasSeen_theWatchGoesOnWithWhatItKnows() throws IOException {
        try (LongboatClient client = workplace.server().client()) {
            client.put("wave-1", "high");
        }
        page.open("watch?prefix=wave");
        page.sees(".change .key", "wave-1");
        workplace.browser().cutOff(true);
        try (LongboatClient client = workplace.server().client()) {
            client.commit(Transaction.of(Operation.put("calm", "1")));
            client.commit(Transaction.of(Operation.put("calm", "2")));
            client.trimTo(client.stat().revision());
        }
        workplace.server().kill();
        workplace.server().startAgain();
        workplace.browser().cutOff(false);
        try (LongboatClient client = workplace.server().client()) {
            client.put("wave-2", "high");
        }
        page.sees(".change .key", "wave-2");
    }

    @Test
    void revisionFillsTheListOfChanges_itsRestComesNext() {
        try (LongboatClient client = workplace.server().client()) {
            for (int hundred = 10; hundred < 31; hundred++) {
                client.commit(Transaction.of(IntStream.range(100 * hundred, 100 * hundred + 100)
                        .mapToObj(i -> Operation.put("wave-" + i, "high"))
                        .toArray(Operation[]::new)));
            }
            long before = client.stat().revision();
            client.revert(KeyRange.prefix("wave-"), 1);
            page.open("watch?at=r" + before);
            page.sees(".change .key", "wave-2999");
            page.click("What came next");
            page.sees(".change .key", "wave-3099");
        }
    }

    @Test
    void versionHasRotted_isNotToldAsBroughtBack() throws IOException {
        try (LongboatClient client = workplace.server().client()) {
            long first = client.put("log", "storm ".repeat(500_000)).revision();
            client.put("log", "calm");
            try (Stream<Path> segments = Files.list(data.resolve("journal"))) {
                for (Path segment : segments.toList()) {
                    String bytes = Files.readString(segment, ISO_8859_1);
                    if (bytes.contains("storm")) {
                        Files.writeString(segment, bytes.replaceFirst("storm", "stork"), ISO_8859_1, WRITE);
                    }
                }
            }
            page.open("history?key=log&at=r" + first);
            page.click("Bring this value back");
            page.sees(".receipt", "Not brought back");
        }
    }

    @Test
    void momentIsForgotten_theOldestOneIsOffered() {
        try (LongboatClient client = workplace.server().client()) {
            client.put("log", "day one");
            client.put("log", "day two");
            client.trimTo(client.stat().revision());
            page.open("browse?key=log&at=r1");
            page.sees(".failed", "The store has forgotten this moment");
            page.click("Show the oldest moment");
            page.sees("pre.value", "day two");
        }
    }

    private static String value(LongboatClient client, String key) {
        return client.get(key).orElseThrow().value().text();
    }

    @Test
    void keyLooksLikeAnOption_theCommandThatIsShownChangesNoOther() throws IOException {
        try (LongboatClient client = workplace.server().client()) {
            client.put("--prefix=log", "old");
            long then = client.stat().revision();
            client.put("--prefix=log", "new");
            client.put("log", "day one");
            page.open("history?key=--prefix%3dlog&at=r" + then);
            page.sees(".command code", "lbclient revert");
            String words = page.texts(".command code").getFirst().replace("lbclient ", "");
            new Lbclient(workplace.server().endpoint(), "")
                    .run(words.replace("'", "").split(" ", -1));
            assertThat(client.get("log")).isPresent();
            assertThat(value(client, "--prefix=log")).isEqualTo("old");
        }
    }
}
