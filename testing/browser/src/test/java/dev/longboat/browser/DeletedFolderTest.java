package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/// The story of the console. Yesterday at 14:07, eva deleted a folder of 26 keys through
/// `lbclient`; five keys are there now. Somebody looks for what is missing, and brings it back.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DeletedFolderTest {
    private static final String NOW = "browse?prefix=" + SampleStore.FOLDER;
    private static final String HEADING = ".folder .title .quiet";

    private final SampleStore store;
    private final Workplace workplace;
    private final ConsolePage page;

    DeletedFolderTest(@TempDir Path directory) throws IOException {
        store = SampleStore.fill(directory.resolve("data"));
        workplace = Workplace.on(directory.resolve("data"));
        page = workplace.page();
        page.open("overview");
        page.signIn(SampleStore.USER, SampleStore.PASSWORD);
    }

    @AfterAll
    void close() {
        workplace.close();
    }

    @Test
    void folder_isFoundByTheSlider_broughtBackByOneClick_andThatIsUndoneByAnother() throws IOException {
        page.open(NOW);
        page.sees(HEADING, "5 keys,");
        workplace.browser().picture("folder-1-now");

        page.dragTo(SampleStore.yesterday(SampleStore.REMEMBERED));
        page.sees(HEADING, "26 keys,");
        page.sees(".flag", "Just before eva deleted 26 keys in config/checkout/");
        soon(() -> assertThat(page.place()).isEqualTo(NOW + "&at=r" + store.revision()));

        page.reload();
        page.sees(HEADING, "26 keys,");
        page.back();
        page.sees(HEADING, "5 keys,");
        page.forward();
        page.sees(HEADING, "26 keys,");

        page.click("Bring this folder back");
        soon(() -> assertThat(page.texts(".plan .value")).containsExactly("22", "3", "1"));
        workplace.browser().picture("folder-3-preview");

        page.click("Bring back 26 keys");
        page.sees(".receipt", "config/checkout/ is back: 26 keys");
        page.sees(HEADING, "26 keys,");
        assertThat(keysInTheFolder()).isEqualTo(26);
        workplace.browser().picture("folder-4-back");

        page.click("Undo");
        page.sees(".receipt", "Undone");
        page.sees(HEADING, "5 keys,");
        assertThat(keysInTheFolder()).isEqualTo(5);
    }

    @Test
    void moment_isTyped_andLeft_withoutAMouse() {
        page.open(NOW);
        page.sees(HEADING, "5 keys,");
        page.press("t");
        page.press("yesterday 14:03", Keys.ENTER);
        page.sees(HEADING, "26 keys,");
        page.press(Keys.ESCAPE);
        page.sees(HEADING, "5 keys,");
        assertThat(page.place()).isEqualTo(NOW);
    }

    private long keysInTheFolder() throws IOException {
        return new Lbclient(workplace.server().endpoint(), store.token())
                .json("keys", SampleStore.FOLDER, "--count")
                .path("count")
                .asLong();
    }
}
