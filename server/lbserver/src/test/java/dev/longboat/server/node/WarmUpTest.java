package dev.longboat.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The calls of a warm-up.
final class WarmUpTest {
    @Test
    @Tag("ci")
    void everyCall_reachesTheStoreInMemory() throws IOException {
        // Each round writes once, and every fourth also puts, locks and unlocks.
        assertThat(WarmUp.call(round -> round < 24)).isEqualTo(24 + 6 * 3);
    }
}
