package dev.longboat.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The short part, which runs in `make test-ci`.
@Tag("ci")
final class ConsoleTest {
    private static final int KEYS = 6;

    @Test
    void folder_isFilledDeletedAndBroughtBackInABrowser(@TempDir Path directory) throws IOException {
        Browser.requireInstalled();
        try (Workplace workplace = Workplace.on(directory.resolve("data"));
                LongboatClient client = workplace.server().client()) {
            ConsolePage page = workplace.page();
            Inspection inspection = new Inspection(workplace.browser());
            page.open("overview");
            page.sees("h1", "Nothing is stored yet");
            assertThat(inspection.faults()).isEmpty();

            page.click("New key");
            page.type("[name=key]", "harbour/0");
            page.type("dialog textarea", "a boat");
            page.click("Create");
            page.sees("pre.value", "a boat");
            page.click("harbour");
            page.click("Import");
            page.choose(Files.writeString(directory.resolve("boats.yaml"), "0: a\n1: b\n2: c\n3: d\n4: e\n5: f\n"));
            page.click("Import 6 keys");
            page.sees(".receipt", "Imported 6 keys");
            page.open("overview");
            client.commit(Transaction.of(new Operation.Delete(KeyRange.prefix("harbour/"))));
            page.sees("td", "Somebody deleted 6 keys");
            page.open("browse?prefix=harbour/");
            page.sees(".empty", "6 keys were deleted");
            page.click("See before");
            page.sees(".folder .title", "6 keys");
            page.click("Bring this folder back");
            page.click("Bring back 6 keys");
            page.sees(".receipt", "harbour/ is back: 6 keys");
            assertThat(client.stat().keys()).isEqualTo(KEYS);
            page.click("Undo");
            page.sees(".receipt", "Undone");
            assertThat(client.stat().keys()).isZero();
            assertThat(inspection.faults()).isEmpty();
        }
    }
}
