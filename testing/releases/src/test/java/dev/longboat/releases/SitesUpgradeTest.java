package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Mosquitto;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three sites of [the last release][Build#lastRelease] are upgraded one after the other, while
/// each takes writes.
@Tag("long")
final class SitesUpgradeTest {
    private static final int SITES = 3;

    private final List<LongboatClient> sites = new ArrayList<>();
    private final List<UpgradeLoad> loads = new ArrayList<>();

    @AfterEach
    void close() {
        loads.forEach(UpgradeLoad::close);
        sites.forEach(LongboatClient::close);
    }

    @Test
    void sites_areUpgradedOneByOneUnderLoad_andLoseNothing(@TempDir Path directory) throws IOException {
        try (Mosquitto broker = Mosquitto.onLoopback(directory);
                RecipeShell shell = new RecipeShell(directory)) {
            shell.install("old", Build.lastRelease());
            shell.run("export LB_MQTT=" + broker.url() + "; old/lbserver --version", "…" + Build.LAST_VERSION + "…");
            for (int site = 1; site <= SITES; site++) {
                start(shell, "old", site);
                sites.add(LongboatClient.connect(shell.localized("localhost:5005" + site)));
                loads.add(new UpgradeLoad(sites.getLast(), "load/" + site + "/"));
            }
            exchange();
            for (int site = 1; site <= SITES; site++) {
                // The second site crashes, so the new release replays the journal of the old one.
                shell.run("kill -%2$s $s%1$d; wait $s%1$d; true".formatted(site, site == 2 ? "KILL" : "TERM"));
                start(shell, "bin", site);
                exchange();
                assertThat(sites.getFirst().sites().status().verdict()).doesNotContain("upgrade");
            }
            loads.forEach(UpgradeLoad::close);
            eventually(() -> assertThat(sites)
                    .allSatisfy(
                            site -> assertThat(site.sites().status().verdict()).matches("In step with s., s.\\.")));
            eventually(() -> loads.forEach(load -> sites.forEach(load::checkAt)));
            assertThat(sites)
                    .allSatisfy(site -> assertThat(
                                    site.sites().conflictsOf(Key.of("turn")).conflicts())
                            .isEmpty());
            shell.run("kill $s2; wait $s2; unset LB_MQTT; bin/lbserver verify --data s2", "verdict sound");
        }
    }

    private static void start(RecipeShell shell, String build, int site) throws IOException {
        shell.run("%s/lbserver --site s%2$d --data s%2$d --port 5005%2$d --site-keys keys & s%2$d=$!"
                .formatted(build, site));
    }

    /// Lets each site in turn replace and delete the writes of another, until all agree.
    private void exchange() {
        loads.forEach(UpgradeLoad::awaitProgress);
        for (int i = 0; i < SITES; i++) {
            String value = "of " + i;
            sites.get(i).put("turn", value);
            sites.get(i).put("short-lived", value);
            awaitAtAll("turn", Optional.of(value));
            awaitAtAll("short-lived", Optional.of(value));
            sites.get((i + 1) % SITES).delete("short-lived");
            awaitAtAll("short-lived", Optional.empty());
        }
    }

    private void awaitAtAll(String key, Optional<String> value) {
        eventually(() -> assertThat(sites)
                .map(site -> site.get(key).map(pair -> pair.value().text()))
                .containsOnly(value));
    }

    private static void eventually(Runnable check) {
        await().atMost(Processes.PATIENCE).untilAsserted(check::run);
    }
}
