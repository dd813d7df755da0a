package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.Key;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Operation;
import dev.longboat.client.Transaction;
import dev.longboat.rig.Ports;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures the console over a million keys with ten versions each, on the server that `make` has
/// built. It prints the times and judges none. `make console-test TEST=SpeedTest` runs it.
final class SpeedTest {
    private static final int KEYS = 1_000_000;
    private static final int VERSIONS = 10;
    private static final int KEYS_AT_ONCE = 100;
    private static final int REVISIONS = KEYS / KEYS_AT_ONCE * VERSIONS;
    private static final int FOLDER_KEYS = 100_000;
    private static final String FOLDER = "browse?prefix=site-3/";
    private static final int MOVES = 60;
    private static final int CLIENTS = 8;
    private static final int PAIRS = 40;

    /// The page asks every few whole seconds. With this length, that falls into all slices alike.
    private static final Duration SLICE = Duration.ofMillis(730);

    /// Answers how long after its address was opened the page first shows keys.
    private static final String FIRST_SCREEN = """
            while (!document.querySelector('.folder a.row')) await new Promise(requestAnimationFrame);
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

    /// What a server has done in some time.
    private record Work(long operations, Duration processor) {
        static final Work NONE = new Work(0, Duration.ZERO);

        Work plus(Work other) {
            return new Work(operations + other.operations, processor.plus(other.processor));
        }

        double microsEach() {
            return processor.toNanos() / 1e3 / operations;
        }
    }

    @Test
    void largeStore_isShownWhole_andTimesArePrinted(@TempDir Path directory) throws IOException {
        int port = Ports.free();
        ServerSettings settings = ServerSettings.below(directory)
                .launcher(Path.of("../bin/lbserver"))
                .arguments("--http-port=" + port);
        try (ServerProcess server = ServerProcess.start(settings, Key.of(key(0)));
                LongboatClient client = LongboatClient.connect(server.endpoint());
                Browser browser = new Browser()) {
            fill(client);
            soon(() -> assertThat(isIdle(server, browser)).isTrue());
            browser.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(10));
            ConsolePage page = new ConsolePage(browser, "http://localhost:" + port + "/");
            print("first screen of a server that has never shown one", DoubleStream.of(firstScreen(browser, page)));
            print("first screen, nothing cached", IntStream.range(0, 9).mapToDouble(_ -> firstScreen(browser, page)));
            Random random = new Random(1);
            for (String place : List.of("browse", FOLDER, FOLDER + "rack-42/")) {
                page.open(place);
                print("slider at " + place, random.ints(MOVES, 2, REVISIONS).mapToDouble(at -> run(browser, MOVE, at)));
            }
            revert(server);
            letBrowserYield();
            load(server, client, Duration.ofSeconds(20));
            for (String place : List.of("overview", FOLDER)) {
                page.open(place);
                compare(place, browser, server, client);
            }
            scroll(browser, page);
        }
    }

    /// There are ten sites with a hundred racks each.
    private static String key(int number) {
        return "site-%d/rack-%02d/sensor-%03d".formatted(number / FOLDER_KEYS, number / 1000 % 100, number % 1000);
    }

    private static void fill(LongboatClient client) {
        List<String> keys = IntStream.range(0, KEYS).mapToObj(SpeedTest::key).toList();
        for (int version = 1; version <= VERSIONS; version++) {
            String value = "{\"reading\": " + version + "}";
            try (ExecutorService writers = Executors.newFixedThreadPool(CLIENTS)) {
                for (int first = 0; first < KEYS; first += KEYS_AT_ONCE) {
                    List<String> some = keys.subList(first, first + KEYS_AT_ONCE);
                    writers.execute(() -> client.commit(Transaction.of(
                            some.stream().map(key -> Operation.put(key, value)).toArray(Operation[]::new))));
                }
            }
        }
        assertThat(client.put("filled", "yes").revision()).isEqualTo(REVISIONS + 2);
        System.out.println("the store has " + KEYS + " keys with " + VERSIONS + " versions each");
    }

    private static boolean isIdle(ServerProcess server, Browser browser) {
        Duration before = processorTime(server);
        run(browser, "return new Promise((done) => setTimeout(done, given, 0));", 1000);
        return processorTime(server).minus(before).toMillis() < 100;
    }

    private static double firstScreen(Browser browser, ConsolePage page) {
        browser.forget();
        page.open(FOLDER);
        return run(browser, FIRST_SCREEN, 0);
    }

    private static void scroll(Browser browser, ConsolePage page) {
        browser.look(1280, 6000, false);
        firstScreen(browser, page);
        assertThat(run(browser, SCROLL, FOLDER_KEYS)).isEqualTo(FOLDER_KEYS);
        System.out.println("scrolling has shown all " + FOLDER_KEYS + " keys of a folder");
    }

    private static void revert(ServerProcess server) throws IOException {
        long begun = System.nanoTime();
        String said =
                new Lbclient(server.endpoint(), "").run("revert", "--prefix", "site-5/", "--at-rev=" + REVISIONS / 2);
        System.out.printf("lbclient revert took %.1f s: %s", (System.nanoTime() - begun) / 1e9, said);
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

    /// Loads the server in slices, in turn with the page open and hidden. They are summed up,
    /// because a median would leave out the slices in which the page asks.
    private static void compare(String place, Browser browser, ServerProcess server, LongboatClient client) {
        Work open = Work.NONE;
        Work hidden = Work.NONE;
        for (int pair = 0; pair < PAIRS; pair++) {
            run(browser, HIDE, true);
            hidden = hidden.plus(load(server, client, SLICE));
            run(browser, HIDE, false);
            open = open.plus(load(server, client, SLICE));
        }
        System.out.printf(
                "with %s open: %.3f of the operations; the server takes %.1f us for each, without it %.1f%n",
                place, (double) open.operations() / hidden.operations(), open.microsEach(), hidden.microsEach());
    }

    /// Lets clients read and write in turn.
    private static Work load(ServerProcess server, LongboatClient client, Duration time) {
        Duration before = processorTime(server);
        long end = System.nanoTime() + time.toNanos();
        LongAdder operations = new LongAdder();
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            for (int i = 0; i < CLIENTS; i++) {
                Random random = new Random(before.toMillis() + i);
                clients.execute(() -> {
                    while (System.nanoTime() < end) {
                        client.get(key(random.nextInt(KEYS)));
                        client.put(key(random.nextInt(KEYS)), "{}");
                        operations.add(2);
                    }
                });
            }
        }
        return new Work(operations.sum(), processorTime(server).minus(before));
    }

    private static Duration processorTime(ServerProcess server) {
        return ProcessHandle.of(server.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    /// Runs a script in the page, and returns the number that it answers.
    ///
    /// @param given what the script finds under this name
    private static double run(Browser browser, String script, Object given) {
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
