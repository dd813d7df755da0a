package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console of a node that has just founded its cluster.
final class NewNodeTest {
    private final Workplace workplace;
    private final ConsolePage page;

    NewNodeTest(@TempDir Path directory) throws IOException {
        workplace = Workplace.on(
                directory.resolve("data"),
                "--node=oslo",
                "--cluster=oslo=127.0.0.1:" + Ports.reserve(1).getFirst());
        page = workplace.page();
    }

    @AfterEach
    void close() {
        workplace.close();
    }

    @Test
    void overview_namesItsNode_andTheSliderSpansFiveMinutes() {
        write();
        page.open("overview");

        page.sees(".verdict p", "oslo · Longboat");
        soon(() -> assertThat(page.span()).hasMinutes(5));
    }

    @Test
    void answersAboutTheNodesAreSlow_thePageTakesNoLongRest() {
        page.open("cluster");
        page.sees(".synced b", "");
        workplace.browser().driver().executeScript("""
                const start = setTimeout; // A rest of more than two seconds never ends.
                window.setTimeout = (act, millis) => start(millis > 2000 ? () => {} : act, millis);
                """);
        workplace.browser().delayAnswers(Duration.ofMillis(100));

        for (int i = 0; i < 3; i++) {
            String before = page.texts(".synced b").getFirst();
            write();
            soon(() -> assertThat(page.texts(".synced b")).singleElement().isNotEqualTo(before));
        }
    }

    private void write() {
        try (LongboatClient client = workplace.server().client()) {
            client.put("log", "day one");
        }
    }
}
