package dev.longboat.browser;

import static dev.longboat.browser.LargeServer.FOLDER_KEYS;
import static dev.longboat.browser.LargeServer.REVISIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.browser.LargeServer.Work;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures the console of a [LargeServer]. It prints the times and judges none.
/// `make console-test TEST=SpeedTest` runs it. Each test has a new server and a new browser.
final class SpeedTest {
    /// The store is filled once, and stays there for later runs.
    private static final Path FILLED = Path.of(System.getProperty("longboat.filled", "target/filled"));

    private static final String FOLDER = "browse?prefix=site-3/";
    private static final int MOVES = 60;
    private static final int PAIRS = 40;

    /// The page asks every few whole seconds. With this length, that falls into all slices alike.
    private static final Duration SLICE = Duration.ofMillis(730);

    /// Answers how long after its address was opened the page first shows what a selector finds.
    private static final String FIRST_SCREEN = """
            while (!document.querySelector(given)) await new Promise(requestAnimationFrame);
            return performance.now();
            """;

    /// Goes to a revision, and answers how long it takes until the list and the tree have arrived.
    private static final String MOVE = """
            const { go } = await import('/js/address.js');
            await new Promise((drawn) => setTimeout(drawn, 80)); // the move before
            const due = new Set(['moment', 'entries', 'tree']);
            const begun = performance.now();
            go({ at: 'r' + given }, { soft: true });
            return new Promise((done) => new PerformanceObserver((answers, observer) => {
              for (const { name, responseEnd, responseStatus } of answers.getEntries()) {
                const { pathname, searchParams } = new URL(name);
                if (responseStatus !== 200 || searchParams.get('at') !== 'r' + given) continue;
                due.delete(pathname.split('/').at(-1));
                if (due.size > 0) continue;
                observer.disconnect();
                done(responseEnd - begun);
              }
            }).observe({ type: 'resource' }));
            """;

    /// Scrolls through so many rows, and answers how many different keys were shown on the way.
    private static final String SCROLL = """
            const list = document.querySelector('.folder .virtual');
            const seen = new Set();
            for (let row = 0; row < given;) {
              list.scrollTop = row * 38;
              await new Promise(requestAnimationFrame);
              list.querySelectorAll('a.row').forEach((link) => seen.add(link.getAttribute('href')));
              row = seen.size;
            }
            return seen.size;
            """;

    /// A page that believes itself hidden asks its server nothing.
    private static final String HIDE = """
            Object.defineProperty(document, 'hidden', { value: given, configurable: true });
            document.dispatchEvent(new Event('visibilitychange'));
            return 0;
            """;

    private final LargeServer server;
    private final Browser browser;
    private final ConsolePage page;

    SpeedTest(@TempDir Path directory) throws IOException {
        if (!Files.exists(FILLED)) {
            LargeServer.fill(directory.resolve("filled"));
            Tool.of("mv", directory.resolve("filled").toString(), FILLED.toString())
                    .run();
        }
        browser = new Browser();
        browser.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(10));
        server = LargeServer.start(FILLED, directory);
        page = new ConsolePage(browser, server.home());
    }

    @AfterEach
    void close() {
        server.close();
        browser.close();
    }

    @Test
    void firstScreenRightAfterAStart_isTimed() {
        print("first screen right after a start", DoubleStream.of(firstScreen()));
    }

    @Test
    void firstScreensAndMoves_areTimed() {
        server.awaitRest();
        print("first screen of a server that has never shown one", DoubleStream.of(firstScreen()));
        print("first screen, nothing cached", IntStream.range(0, 9).mapToDouble(_ -> firstScreen()));
        Random random = new Random(1);
        for (String place : List.of("browse", FOLDER, FOLDER + "rack-42/")) {
            page.open(place);
            print("slider at " + place, random.ints(MOVES, 2, REVISIONS).mapToDouble(at -> run(MOVE, at)));
        }
    }

    /// The folder has 100,000 keys with ten versions each.
    @Test
    void folderAndItsLog_areTimed() {
        server.awaitRest();
        print("the folder opens", IntStream.range(0, 9).mapToDouble(_ -> firstScreen()));
        print("its log opens", IntStream.range(0, 9).mapToDouble(_ -> {
            browser.forget();
            page.open(FOLDER + "&view=log");
            return run(FIRST_SCREEN, ".log a");
        }));
    }

    @Test
    void revertOfAFolder_isTimed() throws IOException {
        server.awaitRest();
        long begun = System.nanoTime();
        String said =
                new Lbclient(server.endpoint(), "").run("revert", "--prefix", "site-5/", "--at-rev=" + REVISIONS / 2);
        System.out.printf("lbclient revert took %.1f s: %s", (System.nanoTime() - begun) / 1e9, said);
    }

    @Test
    void scrolling_showsEveryKeyOfAFolder() {
        browser.look(1280, 6000, false);
        firstScreen();
        assertThat(run(SCROLL, FOLDER_KEYS)).isEqualTo(FOLDER_KEYS);
    }

    @Test
    void throughput_withTheOverviewOpen_isCompared() {
        compare("overview", true);
    }

    @Test
    void throughput_withAFolderOpen_isCompared() {
        compare(FOLDER, true);
    }

    /// Shows how much two equal things differ.
    @Test
    void throughput_withThePageAlwaysHidden_isCompared() {
        compare(FOLDER, false);
    }

    private double firstScreen() {
        browser.forget();
        page.open(FOLDER);
        return run(FIRST_SCREEN, ".folder a.row");
    }

    /// Loads the server in slices, in turn with the page hidden and as it is to be measured. They
    /// are summed up, because a median would leave out the slices in which the page asks.
    private void compare(String place, boolean isSeen) {
        page.open(place);
        letBrowserYield();
        server.load(Duration.ofSeconds(20));
        Work measured = Work.NONE;
        Work hidden = Work.NONE;
        for (int pair = 0; pair < PAIRS; pair++) {
            run(HIDE, true);
            hidden = hidden.plus(server.load(SLICE));
            run(HIDE, !isSeen);
            measured = measured.plus(server.load(SLICE));
        }
        System.out.printf(
                "with %s %s: %.3f of %d operations; the server takes %.1f us for each, without it %.1f%n",
                place,
                isSeen ? "open" : "hidden",
                (double) measured.operations() / hidden.operations(),
                hidden.operations(),
                measured.microsEach(),
                hidden.microsEach());
    }

    /// Leaves the browser only the processor time that nobody else wants. It usually runs on
    /// another machine, where drawing takes nothing from the server.
    private static void letBrowserYield() {
        for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
            if (process.info().command().orElse("").endsWith("chromium")) {
                Tool.of("chrt", "--idle", "--all-tasks", "--pid", "0", String.valueOf(process.pid()))
                        .attempt();
            }
        }
    }

    /// Runs a script in the page, and returns the number that it answers.
    ///
    /// @param given what the script finds under this name
    private double run(String script, Object given) {
        String call = "return (async (given) => {" + script + "})(arguments[0])";
        return Double.parseDouble(String.valueOf(browser.driver().executeScript(call, given)));
    }

    private static void print(String what, DoubleStream millis) {
        double[] sorted = millis.sorted().toArray();
        System.out.printf(
                "%s: median %.0f ms, p90 %.0f ms, of %d%n",
                what, sorted[sorted.length / 2], sorted[sorted.length * 9 / 10], sorted.length);
    }
}
