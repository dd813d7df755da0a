package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.RevisionException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimDisk;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The calls about a moment that a prefix has forgotten: revision 4, after which all keys were
/// deleted, and a new Lease was made.
final class LeftOutTest {
    private static final String LEASES = "/registry/leases/";
    private static final String MAP = "/registry/configmaps/shop/a";
    private static final String SPACE = "/registry/namespaces/shop";
    private static final String LEFT_OUT = "/left_out/0/prefix";

    @AutoClose
    private final OpenConsole console =
            new OpenConsole(new SimDisk(), StoreOptions.defaults().withMemoryBytes(32 << 20));

    private final Caller page = console.anybody();

    LeftOutTest() {
        List<String> keys = List.of(SPACE, LEASES + "shop/old", MAP);
        keys.forEach(
                key -> console.store.put(key, "{\"apiVersion\":\"v1\",\"kind\":\"Any\",\"metadata\":{\"uid\":\"u\"}}"));
        keys.forEach(console.store::delete);
        console.store.put(LEASES + "shop/new", "v");
        console.store.configureRetentionRules(List.of(RetentionRule.of(LEASES, Duration.ofMinutes(1))));
        console.store.trimTo(Key.of(LEASES), 8);
    }

    private void assertIsBackButForTheLeases() {
        assertThat(page.get("/entries").document().findValuesAsString("key"))
                .containsExactly(MAP, LEASES + "shop/new", SPACE);
    }

    private static void assertIsRefused(Runnable call) {
        assertThatThrownBy(call::run).isInstanceOf(RevisionException.class).hasMessageContaining(LEASES);
    }

    @Test
    void lists_leaveItOutAndSaySo() {
        for (String path : List.of("/tree", "/entries", "/status")) {
            assertThat(page.get(path, "at", "r4").at(LEFT_OUT)).isEqualTo(LEASES);
            assertThat(page.get(path, "at", "r8").at(LEFT_OUT)).isEmpty();
        }
        assertThat(page.get("/entries", "at", "r4", "differs", true).document().findValuesAsString("key"))
                .containsExactly(MAP, SPACE);
        assertIsRefused(() -> page.get("/entries", "at", "r4", "prefix", LEASES));
        assertIsRefused(() -> page.get("/value", "at", "r4", "key", LEASES + "shop/old"));
    }

    @Test
    void moment_hasTheRule_andStepsOverItsChanges() {
        assertThat(page.get("/moment").at("/horizons"))
                .isEqualTo("[{\"prefix\":\"/registry/leases/\",\"age_ms\":60000,\"oldest\":8}]");
        assertThat(page.get("/moment", "at", "r2", "prefix", "/", "step", "next")
                        .at("/revision"))
                .isEqualTo("4");
        assertThat(page.get("/moment", "at", "r4", "prefix", "/", "step", "previous")
                        .at("/revision"))
                .isEqualTo("2");
    }

    @Test
    void storage_saysThatTheRuleWaits_onceAClientHasCompacted() {
        assertThat(page.get("/storage").at("/retention_waits")).isEmpty();

        console.store
                .core()
                .compactAsync(5, new dev.longboat.engine.internal.shared.Caller())
                .join();

        assertThat(page.get("/storage").at("/retention_waits"))
                .startsWith("[{\"prefix\":\"/registry/leases/\",\"compacted\":5,\"until_ms\":");
    }

    @Test
    void watch_tellsItFromItsHorizonOn() throws Exception {
        console.store.put(LEASES + "shop/new", "renewed");

        assertThat(page.follow("/watch", 5, "recent", 50))
                .extracting(Event::place)
                .containsExactly("2", "4", "5", "7", "9");
        assertThat(page.follow("/watch", 2, "from_revision", 6, "skip_forgotten", true))
                .extracting(Event::place)
                .containsExactly("7", "9");
        assertThatThrownBy(() -> page.follow("/watch", 1, "from_revision", 6)).hasMessageContaining(LEASES);
    }

    @Test
    void export_leavesItOutIfAsked() {
        assertIsRefused(() -> page.get("/export/preview", "at", "r4"));
        assertThat(page.get("/export/preview", "at", "r4", "skip_forgotten", true)
                        .at(LEFT_OUT))
                .isEqualTo(LEASES);
        assertThat(page.get("/export", "at", "r4", "format", "json", "skip_forgotten", true)
                        .document()
                        .findValuesAsString("key"))
                .containsExactly(MAP, SPACE);
    }

    @Test
    void revert_leavesItOutIfAsked() {
        assertIsRefused(() -> page.send("POST", "/revert", "all", true, "at", "r4"));
        assertThat(page.send("POST", "/revert", "all", true, "at", "r4", "skip_forgotten", true)
                        .at(LEFT_OUT))
                .isEqualTo(LEASES);
        assertIsBackButForTheLeases();
    }

    @Test
    void undo_leavesItOutIfAsked() {
        assertIsRefused(() -> page.send("POST", "/undo", "revision", 6));
        assertThat(page.send("POST", "/undo", "revisions", "5-8", "skip_forgotten", true)
                        .at(LEFT_OUT))
                .isEqualTo(LEASES);
        assertIsBackButForTheLeases();
    }

    @Test
    void kubernetes_leavesItOutAndSaysSo() {
        Told plan = page.get("/kube/restore", "key", SPACE);
        assertThat(plan.document().toString()).contains("PREFIXES_FORGOTTEN", LEASES);
        page.send("POST", "/kube/restore", "key", SPACE, "plan", plan.at("/plan"));
        assertIsBackButForTheLeases();
    }
}
