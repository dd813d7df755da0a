package dev.longboat.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.client.LongboatClient;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console of a site.
final class SitesTest {
    private static final Key PRICE = Key.of("prices/rope");

    @Test
    void loser_isShownAndBroughtBack(@TempDir Path directory) throws IOException {
        fill(directory.resolve("data"), stampMs -> stampMs - 5000);
        String broker = "--mqtt=mqtt://localhost:" + Ports.reserve(1).getFirst();
        try (Workplace workplace = Workplace.on(directory.resolve("data"), "--site=bergen", broker);
                LongboatClient client = workplace.server().client()) {
            // Any key will do for a site that never speaks.
            var _ = client.sites().add(client.sites().invite().replace("bergen:", "oslo:"));
            ConsolePage page = workplace.page();
            Inspection inspection = new Inspection(workplace.browser());

            page.open("cluster");
            page.sees("h1", "Site bergen: cut off from the broker.");
            page.sees(".sites tr", "oslo out of reach");
            page.sees(".conflicts tr", "11 crowns eva (oslo)");
            workplace.browser().picture("sites");
            assertThat(inspection.faults()).isEmpty();

            page.click("prices/rope");
            page.sees(".title", "1 change");
            page.sees(".conflicts tr", "11 crowns eva (oslo)");
            page.click("Bring back");
            page.sees(".receipt", "What oslo wrote is the newest version now.");
            page.sees(".title", "2 changes");
            page.sees(".diff", "11 crowns");
            workplace.browser().look(390, 844, true);
            assertThat(inspection.faults()).isEmpty();
            page.open("cluster");
            page.sees(".conflicts tr", "prices/rope");
            assertThat(inspection.faults()).isEmpty();
        }
    }

    @Test
    void forgottenOption_isShown(@TempDir Path directory) throws IOException {
        fill(directory.resolve("data"), stampMs -> stampMs - 5000);
        try (Workplace workplace = Workplace.on(directory.resolve("data"))) {
            workplace.page().open("cluster");

            workplace.page().sees("h1", "Site bergen: cut off from the broker.");
            workplace.page().sees(".sites .trouble", "Start the server with --site bergen again");
        }
    }

    @Test
    void remarkOfTheVerdict_isShown(@TempDir Path directory) throws IOException {
        var _ = Installed.program("mosquitto", "mosquitto");
        Path oslo = Files.createDirectory(directory.resolve("oslo")).resolve("data");
        try (Mosquitto broker = Mosquitto.onLoopback(directory);
                ConsoleServer _ = new ConsoleServer(oslo, "--site=oslo", "--mqtt=" + broker.url());
                Workplace workplace = Workplace.on(
                        directory.resolve("data"),
                        "--site=bergen",
                        "--mqtt=" + broker.url(),
                        "--site-keys=" + directory.resolve("nobody"))) {
            workplace.page().open("cluster");

            workplace.page().sees(".sites .trouble", "A stranger on the topic is ignored.");
        }
    }

    @Test
    void stampThatIsNoDate_isShown(@TempDir Path directory) throws IOException {
        fill(directory.resolve("data"), _ -> Rank.NUMBER_MAX);
        String broker = "--mqtt=mqtt://localhost:" + Ports.reserve(1).getFirst();
        try (Workplace workplace = Workplace.on(directory.resolve("data"), "--site=bergen", broker)) {
            workplace.page().open("cluster");

            workplace.page().sees(".conflicts tr", "11 crowns eva (oslo)");
        }
    }

    /// Writes a key, and merges a version of the site oslo that is in conflict with it.
    ///
    /// @param stampOfOslo is given the stamp of the first version
    private static void fill(Path data, LongUnaryOperator stampOfOslo) {
        try (Store store = Store.open(data, StoreOptions.tiny())) {
            var _ = SiteStore.begin(store, "bergen");
            long stampMs = store.put(PRICE, "12 crowns".getBytes(UTF_8)).stampMs();
            Rank rank = new Rank(1, stampOfOslo.applyAsLong(stampMs), "oslo", 1);
            Update update = new Update(PRICE, Update.Kind.PUT, rank, "eva (oslo)");
            store.commit(Transaction.of(new Operation.Merge(update, NewValue.of("11 crowns".getBytes(UTF_8)), 0))
                    .by(SiteStore.authorOf(update, "oslo")));
        }
    }
}
