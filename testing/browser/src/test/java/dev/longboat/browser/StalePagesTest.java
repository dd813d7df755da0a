package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A page is current, or says why it is not.
final class StalePagesTest {
    private static final String CHANGED = ".change .key";

    private final Path data;
    private final Workplace workplace;
    private final ConsoleServer server;
    private final ConsolePage page;

    StalePagesTest(@TempDir Path directory) throws IOException {
        data = directory.resolve("data");
        workplace = Workplace.on(data);
        server = workplace.server();
        page = workplace.page();
    }

    @AfterEach
    void close() {
        workplace.close();
    }

    private void put(String... keys) {
        try (LongboatClient client = server.client()) {
            List.of(keys).forEach(key -> client.put(key, "high"));
        }
    }

    private static void putHundreds(LongboatClient client, int hundreds, String value) {
        for (int first = 1000; first < 1000 + 100 * hundreds; first += 100) {
            client.commit(Transaction.of(IntStream.range(first, first + 100)
                    .mapToObj(i -> Operation.put("wave-" + i, value))
                    .toArray(Operation[]::new)));
        }
    }

    /// These are more revisions than a new watch shows, so only a watch that goes on sees behind
    /// them.
    private void putOthers() {
        put(IntStream.range(0, 60).mapToObj(i -> "other-" + i).toArray(String[]::new));
    }

    @Test
    void quietWatch_missesNothing_afterAnotherTabAndARestartThatAnswers503() throws IOException {
        page.open("watch?prefix=wave");
        page.sees(".empty", "Quiet so far");
        workplace.browser().inAnotherTab(() -> {
            put("wave-1");
            putOthers();
        });
        page.sees(CHANGED, "wave-1");

        page.open("watch?prefix=tide");
        page.sees(".empty", "Quiet so far");
        server.kill();
        server.startWaiting();
        page.sees(".stale", "The server is starting");
        assertThat(page.texts(".empty")).isEmpty();
        workplace.browser().cutOff(true);
        server.kill();
        server.startAgain();
        put("tide-1");
        putOthers();
        workplace.browser().cutOff(false);
        put("tide-2");
        soon(() -> assertThat(page.texts(CHANGED)).containsExactly("tide-2", "tide-1"));
        soon(() -> assertThat(page.texts(".stale, .watch-gap")).isEmpty());
    }

    @Test
    void watch_namesEachGapWithItsCause() throws IOException {
        put("wave-1");
        page.open("watch?prefix=wave");
        page.sees(CHANGED, "wave-1");
        workplace.browser().inAnotherTab(() -> {
            put("wave-2", "calm");
            try (LongboatClient client = server.client()) {
                client.trimTo(client.stat().revision());
            }
        });
        page.sees(".watch-gap", "the store forgot them");

        page.click("Pause");
        try (LongboatClient client = server.client()) {
            putHundreds(client, 21, "high");
        }
        page.click("Resume, 2,100 waiting");
        page.sees(".watch-gap", "This list holds 2,000 changes, so it lacks the 101 before them");

        server.kill();
        Scratch.remove(data);
        server.startAgain();
        put("wave-new");
        page.sees(".watch-gap", "The store was replaced");
        page.sees(CHANGED, "wave-new");
    }

    @Test
    void serverIsDown_noPageSaysThatAllIsWell_andEachRecovers() throws IOException {
        put("wave");
        page.open("overview");
        page.sees("h1", "All is well.");
        server.kill();
        page.sees(".stale", "The server cannot be reached. This page is not current; it was last updated");
        assertThat(page.texts("h1")).containsExactly("The present state is unknown.");
        assertThat(page.texts("main")).noneMatch(shown -> shown.contains("up to date"));
        workplace.browser().picture("stale");
        page.open("settings");
        server.startAgain();
        page.sees("tbody tr", "retention");
        new Lbclient(server.endpoint(), "").run("retention", "30d");
        page.sees("tbody tr", "retention 30d");

        page.open("cluster");
        page.sees("h1", "This is a single server.");
        server.kill();
        page.sees("h1", "The present state is unknown.");
    }

    @Test
    void scrolledList_followsTheStore_andStorageCountsSmallValues() {
        try (LongboatClient client = server.client()) {
            putHundreds(client, 5, "high");
            page.open("browse");
            soon(() -> {
                workplace
                        .browser()
                        .driver()
                        .executeScript("document.querySelector('.folder .virtual').scrollTop = 1e6");
                assertThat(page.texts(".folder a.row")).anyMatch(row -> row.startsWith("wave-1499 high"));
            });
            client.put("wave-1499", "low");
            page.sees(".folder a.row", "wave-1499 low");
        }
        page.open("storage");
        page.sees(".figure", "History");
        assertThat(page.texts(".figure")).noneMatch(figure -> figure.matches("(Live|History) 0 B.*"));
    }

    @Test
    void userIsRemoved_thePageLosesWhatAGuestMayNotSee() throws IOException {
        String password = SampleStore.PASSWORD;
        String token;
        long then;
        try (LongboatClient anybody = server.client()) {
            then = anybody.put("secret/plan", "north").revision();
            anybody.put("public/plan", "south");
            anybody.access().putUser("eva", Optional.of(password), Optional.of(List.of("root")));
            token = anybody.access().login("eva", password, Duration.ZERO).token();
        }
        new Lbclient(server.endpoint(), token).run("role", "set", "visitor", "--read", "prefix:public/");
        try (LongboatClient client = server.client(token)) {
            client.access().putUser("ada", Optional.of(password), Optional.of(List.of("root")));
            page.open("browse?key=secret/plan&at=r" + then);
            page.signIn("ada", password);
            page.sees("pre.value", "north");
            client.access().putUser("guest", Optional.empty(), Optional.of(List.of("visitor")));
            client.access().deleteUser("ada");
            page.sees("main", "Your roles do not include this");
            assertThat(page.texts("main")).noneMatch(shown -> shown.contains("north"));

            page.open("watch");
            page.sees(CHANGED, "public/");
            client.access().putUser("guest", Optional.empty(), Optional.of(List.of()));
            page.sees("main", "Your roles do not include this");
            assertThat(page.texts(CHANGED)).isEmpty();
        }
    }

    @Test
    void linkWasCutShort_thePageSaysSo() {
        put("wave");
        for (String place : List.of("browse?at=2026-1", "watch?at=r", "overview?at=2026-12-16T1")) {
            page.open(place);
            page.sees(".failed", "This cannot be read");
            page.click("Back to now");
            soon(() -> assertThat(page.texts(".failed")).isEmpty());
            page.sees("header", "Revision");
        }
        page.open("access?part=aud");
        page.sees("main h1", "");
        page.sees("nav a", "Overview");
    }
}
