package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Grant;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.KeyRange;
import dev.longboat.calls.NoSite;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.SiteStatus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shows what is told about the sites, and that only those who may read everything learn it (I1).
@Tag("ci")
final class SiteCallsTest {
    @Test
    void site_isToldOnlyToThoseWhoMayReadEverything(@TempDir Path directory) {
        try (OpenConsole console = new OpenConsole(directory, StoreOptions.tiny())) {
            Caller root = console.root();
            Grant shop = new Grant(Right.READ, KeyRange.prefix("shop/"));
            console.access.putRole(root.principal(), new Role("shop", List.of(shop)));
            Caller ada = console.user(root.principal(), "ada", "shop");
            assertThat(root.get("/cluster").document().has("site")).isFalse();

            console.sites.status = SiteStatus.newBuilder()
                    .setName("bergen")
                    .setHealth(SiteStatus.Health.CUT_OFF)
                    .build();

            assertThat(root.get("/cluster").document().has("site")).isTrue();
            assertThat(ada.get("/cluster").document().has("site")).isFalse();
        }
    }

    @Test
    void storeOfASiteThatIsServedWithoutTheOption_isShownAsCutOff(@TempDir Path directory) {
        try (OpenConsole console = new OpenConsole(directory, StoreOptions.tiny())) {
            console.sites.status = new NoSite("bergen", "It exchanges nothing.").status();

            assertThat(console.root().get("/cluster").document().get("site").toString())
                    .contains("cut_off", "It exchanges nothing.");
        }
    }
}
