package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;

/// Every screen, light and dark, on a desk and on a phone both ways up: nothing that an
/// [Inspection] finds is wrong.
///
/// With `-Dlongboat.pictures=DIRECTORY`, a picture of each is kept there.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ScreensTest {
    private static final String KEY = "config/search/rule-1";

    /// A screen.
    ///
    /// @param place where it is; MOMENT stands for a revision before a folder was deleted
    /// @param whole finds something that is there when its data is, and on no other screen
    private record Screen(String name, String place, String whole) {}

    private static final List<Screen> SCREENS = List.of(
            new Screen("overview", "overview", ".share"),
            new Screen("overview-past", "overview?at=MOMENT", "main.overview .figures"),
            new Screen("folder", "browse?prefix=config/checkout/", ".folder a.row"),
            new Screen("folder-past", "browse?prefix=config/checkout/&at=MOMENT", ".folder .since"),
            new Screen("preview", "browse?prefix=config/checkout/&at=MOMENT&revert=1", ".plan-item"),
            new Screen("key", "browse?key=" + KEY, "pre.value"),
            new Screen("history", "history?key=" + KEY, ".diff .line"),
            new Screen("watch", "watch", "a.change"),
            new Screen("cluster", "cluster", ".nodes .node"),
            new Screen("storage", "storage", ".block"),
            new Screen("operations", "slow?over=10", ".call"),
            new Screen("users", "access", "main.access td b"),
            new Screen("roles", "access?part=roles", ".range"),
            new Screen("tokens", "access?part=tokens", "td.used"),
            new Screen("audit", "access?part=audit", "main.access td .key"),
            new Screen("settings", "settings", "tr.set"));

    /// How somebody looks at the console.
    enum Look {
        DESK_LIGHT(1280, 800, false),
        DESK_DARK(1280, 800, true),
        PHONE_LIGHT(390, 844, false),
        PHONE_DARK(390, 844, true),
        PHONE_SIDEWAYS(844, 390, false);

        private final int width;
        private final int height;
        private final boolean isDark;

        Look(int width, int height, boolean isDark) {
            this.width = width;
            this.height = height;
            this.isDark = isDark;
        }

        void at(Browser browser) {
            browser.look(width, height, isDark);
        }

        /// Returns the name of the picture of a screen.
        String picture(String screen) {
            return screen + "-" + width + (isDark ? "-dark" : "-light");
        }
    }

    private final SampleStore store;
    private final Workplace workplace;
    private final ConsolePage page;

    ScreensTest(@TempDir Path directory) throws IOException {
        store = SampleStore.fill(directory.resolve("data"));
        workplace = Workplace.on(directory.resolve("data"));
        page = workplace.page();
        page.open("overview");
        page.signIn(SampleStore.USER, SampleStore.PASSWORD);
        workplace.server().answerSlowly(store.token());
    }

    @AfterAll
    void close() {
        workplace.close();
    }

    @ParameterizedTest
    @EnumSource
    void everyScreen_isWhole_andGoodForEverybody(Look look) throws IOException {
        Browser browser = workplace.browser();
        Inspection inspection = new Inspection(browser);
        look.at(browser);
        page.reload();
        List<String> faults = new ArrayList<>();
        for (Screen screen : SCREENS) {
            page.open(screen.place().replace("MOMENT", "r" + store.revision()));
            soon(() -> assertThat(page.texts(screen.whole()))
                    .describedAs(screen.name())
                    .isNotEmpty());
            soon(() -> assertThat(page.texts(".waiting")).isEmpty());
            browser.picture(look.picture(screen.name()));
            inspection.faults().forEach(fault -> faults.add(screen.name() + ": " + fault));
        }
        assertThat(faults).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void login_isWhole_andGoodForEverybody(Look look) throws IOException {
        try (Browser browser = new Browser()) {
            look.at(browser);
            ConsolePage stranger = new ConsolePage(browser, workplace.server().page());
            stranger.open("overview");
            stranger.sees("dialog.login", "Password");
            browser.picture(look.picture("login"));
            assertThat(new Inspection(browser).faults()).isEmpty();
        }
    }

    @Test
    void whatOpensOverAScreen_isGoodForEverybody() throws IOException {
        Inspection inspection = new Inspection(workplace.browser());
        Look.DESK_LIGHT.at(workplace.browser());
        page.open("overview");
        page.sees("h1", "All is well.");
        page.press("?");
        page.sees("dialog h2", "Keyboard");
        assertThat(inspection.faults()).isEmpty();
        page.press(Keys.ESCAPE);
        page.click("Find Ctrl K");
        page.press("config/checkout/");
        page.sees("[role=option]", "currency");
        assertThat(inspection.faults()).isEmpty();
        page.press(Keys.ENTER);
        page.sees("pre.value", "EUR");
    }
}
