package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Relay;
import dev.longboat.testkit.Installed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the hub and the shops of `docs/mesh.md` as real processes, on Mosquitto.
@Tag("long")
final class ShopsRecipeTest {
    private static final String PAGE = "docs/mesh.md";
    private static final int SHOPS = 5;

    private final List<Relay> links = new ArrayList<>();

    /// The hub comes first, so each shop is at its number.
    private final List<LongboatClient> sites = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void close() throws IOException {
        sites.forEach(LongboatClient::close);
        for (Relay link : links) {
            link.close();
        }
    }

    @Test
    void guide_confinesAShop_countsAtBothSites_andRetiresIt() throws IOException {
        try (Mosquitto broker = Mosquitto.onLoopback(directory);
                RecipeShell shell = new RecipeShell(directory)) {
            shell.run("export LB_MQTT=" + broker.url());
            shell.follow(PAGE, "A hub and its shops");
            shell.follow(PAGE, "Counting");
            assertThat(shell.transcript()).contains("does not add up");

            shell.run("hub site list", "shop1 … --write key:stock/shop1 --admin prefix:shop/1/");
            shell.run("shop set stock/hub 0; shop set shop/1/online yes --ttl 1h");
            shell.run("hub ttl shop/1/online -o table # repeat until it has arrived", "site … shop1");
            shell.run(
                    "hub site status; shop site status # repeat until both know",
                    "…stay there: stock/hub.",
                    "…stay here: stock/hub.…");
            shell.run("shop purge stock/hub");
            shell.run("shop get stock/hub # repeat until it is back", "90");
            restoreTheHub(shell);
            shell.run("hub site remove shop1 --retire", "…now deleted: 1.…");
            shell.run("! hub get shop/1/online && hub get shop/1/till", "open");
        }
    }

    private static void restoreTheHub(RecipeShell shell) throws IOException {
        shell.run("hub backup --to saved && hub set stock/hub 80");
        shell.run("shop get stock/hub # repeat until it has arrived", "80");
        shell.run("kill %1; wait %1; bin/lbclient restore --from saved --data restored");
        shell.run("bin/lbserver --site hub --port 50051 --data restored --site-keys hub-keys &");
        shell.run("! hub site status # repeat until it has compared", "…run lbclient site recover shop1.…");
        shell.run("! hub site recover shop2 && hub site recover shop1", "…no site shop2 is confined here…");
        shell.run(
                "hub get stock/hub && echo && hub site status # repeat until it is back", "80", "In step with shop1.");
    }

    @Test
    void fiveConfinedShops_loseNoLastWrite_andHearNothingOfEachOther() throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            int broker = startBroker(shell);
            for (int number = 0; number <= SHOPS; number++) {
                links.add(Relay.to(broker));
            }
            ByteArrayOutputStream capture = links.get(1).capture();
            for (int number = 0; number <= SHOPS; number++) {
                start(shell, number);
            }
            awaitInStep();

            for (int round = 0; round < 3; round++) {
                Map<String, String> keysByLastValue = workOffline(shell, round);
                keysByLastValue.forEach((value, key) -> await().atMost(Processes.PATIENCE)
                        .untilAsserted(
                                () -> assertThat(foundAtTheHub(key)).as(key).contains(value)));
                awaitInStep();
                keysByLastValue.forEach(
                        (value, key) -> assertThat(foundAtTheHub(key)).as(key).contains(value));
            }

            assertThat(capture.toString(StandardCharsets.ISO_8859_1))
                    .contains("shop/1/k0", "common/k0")
                    .doesNotContainPattern("shop/[2-5]/");
        }
    }

    /// Starts Mosquitto with the rules of the guide. It believes the names of its users.
    private int startBroker(RecipeShell shell) throws IOException {
        String page = Files.readString(RecipeShell.root().resolve(PAGE));
        int rules = page.indexOf("pattern write");
        Files.writeString(directory.resolve("rules"), page.substring(rules, page.indexOf("```", rules)));
        int port = Integer.parseInt(shell.localized("7001"));
        Files.write(
                directory.resolve("mosquitto.conf"),
                List.of(
                        "listener " + port + " 127.0.0.1",
                        "allow_anonymous true",
                        "use_username_as_clientid true",
                        "acl_file rules",
                        "user " + System.getProperty("user.name")));
        shell.run(Installed.program("mosquitto", "mosquitto") + " -c mosquitto.conf &");
        return port;
    }

    private void start(RecipeShell shell, int number) throws IOException {
        String name = number == 0 ? "hub" : "shop" + number;
        int port = 50051 + number;
        Files.writeString(directory.resolve(name + ".login"), name + ":secret");
        shell.run(
                "bin/lbserver --site %1$s --data %1$s --site-keys %1$s-keys --mqtt-login %1$s.login --port %2$d --memory 32MiB"
                                .formatted(name, port)
                        + " --mqtt mqtt://127.0.0.1:" + links.get(number).port()
                        + (number == 0 ? "" : " --site-heartbeat 1m")
                        + (number % 2 == 1 ? " --retention newest-1 &" : " &"));
        sites.add(LongboatClient.connect(shell.localized("127.0.0.1:" + port)));
        String introduction = await().atMost(Processes.PATIENCE)
                .ignoreExceptions()
                .until(() -> sites.getLast().sites().invite(), _ -> true);
        if (number > 0) {
            sites.getLast().sites().add(sites.getFirst().sites().invite());
            shell.run("bin/lbclient site add " + introduction + " --write prefix:common/ --write prefix:shop/" + number
                    + "/");
        }
    }

    /// The hub writes each key up to three times while the shops write it twice, and then shortens
    /// its history.
    private Map<String, String> workOffline(RecipeShell shell, int round) throws IOException {
        Map<String, String> keysByLastValue = new HashMap<>();
        links.stream().skip(1).forEach(Relay::cut);
        for (int shop = 1; shop <= SHOPS; shop++) {
            for (int i = 0; i < 8; i++) {
                String key = (i < 4 ? "common" : "shop/" + shop) + "/k" + i % 4;
                for (int times = (i + round) % 4; times > 0; times--) {
                    sites.getFirst().put(key, "of the hub");
                }
                String last = "last " + round + " " + shop + " " + i;
                sites.get(shop).put(key, "earlier");
                sites.get(shop).put(key, last);
                keysByLastValue.put(last, key);
            }
        }
        shell.run("bin/lbclient trim --prefix common/ && bin/lbclient " + (round == 1 ? "purge" : "trim")
                + " --prefix shop/");
        links.forEach(Relay::heal);
        return keysByLastValue;
    }

    private List<String> foundAtTheHub(String key) {
        LongboatClient hub = sites.getFirst();
        return Stream.concat(
                        hub.get(Key.of(key)).map(pair -> pair.value().text()).stream(),
                        hub.sites().conflictsOf(Key.of(key)).conflicts().stream()
                                .flatMap(conflict -> conflict.rivals().stream())
                                .map(rival -> rival.beginning().text()))
                .toList();
    }

    private void awaitInStep() {
        await().atMost(Processes.PATIENCE)
                .untilAsserted(() -> assertThat(sites)
                        .map(site -> site.sites().status().verdict())
                        .containsOnly("In step with all 5 other sites.", "In step with hub."));
    }
}
