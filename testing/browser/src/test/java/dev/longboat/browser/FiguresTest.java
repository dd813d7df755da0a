package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.FileUse;
import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Every figure on the page is the server's own: what the page shows is compared with what
/// `lbclient` says.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class FiguresTest {
    private static final String KEY = "prices/rope";
    private static final Pattern SETTING = Pattern.compile("([\\w-]+): \"?(.*?)\"? +# .*");
    private static final Pattern REVISION = Pattern.compile("r(\\d+)");

    private final SampleStore store;
    private final Workplace workplace;
    private final ConsolePage page;
    private final Lbclient lbclient;

    FiguresTest(@TempDir Path directory) throws IOException {
        store = SampleStore.fill(directory.resolve("data"));
        workplace = Workplace.on(directory.resolve("data"));
        page = workplace.page();
        lbclient = new Lbclient(workplace.server().endpoint(), store.token());
        page.open("overview");
        page.signIn(SampleStore.USER, SampleStore.PASSWORD);
    }

    @AfterAll
    void close() {
        workplace.close();
    }

    @Test
    void overview_hasTheTotalsOfStat_andTheChangesOfTheTimeline() {
        page.open("overview");
        soon(() -> {
            JsonNode stat = lbclient.json("stat");
            JsonNode ever = lbclient.json("timeline", "--from", "30d", "--parts", "1")
                    .path("parts")
                    .path(0);
            long changes = ever.path("puts").asLong() + ever.path("deletes").asLong();
            assertThat(page.texts(".moment p"))
                    .containsExactly("Revision " + number(stat.path("revision").asLong()));
            assertThat(page.texts(".figures .figure"))
                    .contains("Keys " + number(stat.path("keys").asLong()) + " " + number(changes) + " changes")
                    .anyMatch(figure -> figure.startsWith(
                            "On disk " + bytes(stat.path("disk_bytes").asLong()) + " "));
        });
        page.sees("td", "eva deleted 26 keys");
    }

    /// The load lasts long enough to fill the charts of the manual's picture.
    @Test
    void overview_hasMoreReadsThanWrites_underSuchALoad() throws IOException {
        workplace.browser().look(1280, 800, false);
        page.open("overview");
        try (LongboatClient client = workplace.server().client(store.token())) {
            await().pollInSameThread().during(Duration.ofSeconds(30)).until(() -> readMuchAndWriteOnce(client));
            soon(() -> {
                readMuchAndWriteOnce(client);
                List<Long> rates = page.texts(".chart .value").stream()
                        .filter(shown -> shown.endsWith("/s"))
                        .map(shown -> Long.parseLong(shown.replaceAll("\\D", "")))
                        .toList();
                assertThat(rates.get(1)).isPositive().isLessThan(rates.get(0));
            });
            workplace.browser().picture("overview-busy");
        }
    }

    private static boolean readMuchAndWriteOnce(LongboatClient client) {
        client.put("stock/rope", "12");
        return IntStream.range(0, 50).allMatch(_ -> client.get(KEY).isPresent());
    }

    @Test
    void folders_haveTheKeysOfTree_nowAndThen() throws IOException {
        String place = "browse?prefix=" + SampleStore.FOLDER;
        checkFolders(place, lbclient.json("tree", "--depth", "2"));
        String then = "" + store.revision();
        checkFolders(place + "&at=r" + then, lbclient.json("tree", "--depth", "2", "--rev", then));
    }

    private void checkFolders(String place, JsonNode folders) {
        page.open(place);
        for (JsonNode folder : folders) {
            String prefix = folder.path("prefix").asString("");
            String keys = number(folder.path("keys").asLong());
            if (folder.path("depth").asInt() == 0 && !prefix.isEmpty()) {
                page.sees(".tree .branch", prefix + " " + keys);
            }
            if (prefix.equals(SampleStore.FOLDER)) {
                page.sees(
                        ".folder .title .quiet",
                        keys + " keys, " + bytes(folder.path("value_bytes").asLong()));
            }
        }
    }

    @Test
    void key_hasTheFactsOfGet() throws IOException {
        page.open("browse?key=" + KEY);
        JsonNode version = lbclient.json("get", KEY);
        page.sees("pre.value", version.path("value").asString(""));
        assertThat(page.texts(".facts dd"))
                .contains(
                        number(version.path("revision").asLong()),
                        number(version.path("version").asLong()),
                        bytes(version.path("value_bytes").asLong()));
    }

    @Test
    void versions_areThoseOfHistory() throws IOException {
        page.open("history?key=" + KEY);
        List<String> revisions = lbclient.column("revision", "history", KEY);
        assertThat(revisions).hasSizeGreaterThan(1);
        soon(() -> assertThat(page.texts(".versions li").stream()
                        .map(FiguresTest::revision)
                        .toList())
                .isEqualTo(revisions));
    }

    /// What happened to the folder since yesterday fits on the page when that is very high.
    @Test
    void changes_areThoseOfWatch() throws IOException {
        workplace.browser().look(1280, 1600, false);
        page.open("watch?prefix=" + SampleStore.FOLDER + "&at=r" + store.revision());
        List<String> events = new ArrayList<>();
        lbclient.run(
                        "watch",
                        "--prefix",
                        SampleStore.FOLDER,
                        "--from-rev",
                        "" + (store.revision() + 1),
                        "--count",
                        "31",
                        "-o",
                        "raw")
                .lines()
                .map(line -> line.split("\t", 4))
                .forEach(event -> events.addFirst(event[2] + " " + number(Long.parseLong(event[0]))));
        soon(() -> {
            List<String> keys = page.texts(".change .key");
            List<String> revisions = page.texts(".change .number");
            List<String> shown = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                shown.add(keys.get(i).replace(" ", "") + " " + revisions.get(i));
            }
            assertThat(shown).isEqualTo(events);
        });
    }

    @Test
    void clusterAndStorage_haveTheFiguresOfTheServer() throws IOException {
        page.open("cluster");
        soon(() -> assertThat(page.texts(".synced b"))
                .containsExactly(number(lbclient.json("stat").path("revision").asLong())));
        page.open("storage");
        page.sees(".block", "");
        try (LongboatClient client = workplace.server().client(store.token())) {
            // The files are measured again after a hundred times as long as it took.
            await().pollInSameThread().atMost(Duration.ofMinutes(3)).untilAsserted(() -> {
                List<FileUse> files = client.monitor().files();
                long live = files.stream().mapToLong(FileUse::liveBytes).sum();
                assertThat(page.texts("h1"))
                        .containsExactly(
                                "The store takes " + bytes(client.stat().diskBytes()) + ".");
                assertThat(page.texts(".figure")).anyMatch(figure -> figure.startsWith("Live " + bytes(live) + " "));
                assertThat(page.texts(".block")).hasSameSizeAs(files);
            });
        }
    }

    @Test
    void operations_areThoseOfSlow() throws IOException {
        workplace.server().answerSlowly(store.token());
        JsonNode calls = lbclient.json("slow", "--over", "10ms");
        assertThat(calls.size()).isPositive();
        page.open("slow?over=10");
        for (JsonNode call : calls) {
            String operation = call.path("operation").asString("");
            String time = milliseconds(call.path("total_ms").asDouble());
            soon(() -> assertThat(page.texts(".call"))
                    .anyMatch(shown -> shown.startsWith(operation + " ") && shown.endsWith(" " + time)));
        }
    }

    @Test
    void people_areThoseOfTheLists() throws IOException {
        page.open("access");
        List<String> users = lbclient.column("user", "user", "list");
        soon(() -> assertThat(page.texts("tbody td b")).isEqualTo(users));
        page.open("access?part=roles");
        List<String> roles =
                lbclient.column("role", "role", "list").stream().distinct().toList();
        soon(() -> assertThat(page.texts("tbody td b")).isEqualTo(roles));
        page.open("access?part=tokens");
        List<String> tokens = lbclient.column("id", "token", "list");
        soon(() -> assertThat(page.texts("tbody td.mono")).containsExactlyInAnyOrderElementsOf(tokens));
        page.open("access?part=audit");
        for (String detail : lbclient.column("detail", "audit", "--limit", "5")) {
            page.sees("tbody td", detail);
        }
    }

    @Test
    void settings_areThoseOfTheConfiguration() throws IOException {
        page.open("settings");
        List<String> command = new ArrayList<>(List.of("config", "print"));
        command.addAll(workplace.server().options());
        List<String> lines =
                ConsoleServer.PROGRAM.run(Map.of(), command).lines().toList();
        assertThat(lines).hasSizeGreaterThan(20);
        Map<String, String> inForce =
                Map.of("retention", "all", "retention-for", "none", "deleted-keys", "keep", "etcd-history", "all");
        for (String line : lines) {
            Matcher setting = SETTING.matcher(line);
            assertThat(setting.matches()).describedAs(line).isTrue();
            String kept = inForce.get(setting.group(1));
            page.sees("tbody tr", setting.group(1) + " " + (kept == null ? setting.group(2) : kept));
        }
    }

    private static String revision(String shown) {
        Matcher found = REVISION.matcher(shown);
        return found.find() ? found.group(1) : shown;
    }

    private static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /// Returns a size as the page writes it, such as `1.2 MiB`.
    private static String bytes(long size) {
        List<String> units = List.of("B", "KiB", "MiB", "GiB", "TiB");
        double scaled = size;
        int unit = 0;
        while (scaled >= 1024 && unit < units.size() - 1) {
            scaled /= 1024;
            unit++;
        }
        NumberFormat format = NumberFormat.getNumberInstance(Locale.ENGLISH);
        format.setRoundingMode(RoundingMode.HALF_UP);
        format.setMaximumFractionDigits(unit > 0 && scaled < 10 ? 1 : 0);
        return format.format(scaled) + " " + units.get(unit);
    }

    /// Returns a time as the page writes it, such as `57 ms` or `1.25 s`.
    private static String milliseconds(double time) {
        boolean isLong = time >= 1000;
        BigDecimal rounded = BigDecimal.valueOf(isLong ? time / 1000 : time)
                .round(new MathContext(isLong ? 3 : 2, RoundingMode.HALF_UP));
        return rounded.stripTrailingZeros().toPlainString() + (isLong ? " s" : " ms");
    }
}
