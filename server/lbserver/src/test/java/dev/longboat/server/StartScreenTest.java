package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that the start screen names a host that its reader can reach.
final class StartScreenTest {
    private static final String CONTAINER = "3f0c9a7be214";

    @Test
    void idOfAContainer_isNeverShown() {
        assertThat(StartScreen.shown(CONTAINER, List.of())).isEqualTo("localhost");
        assertThat(StartScreen.shown(CONTAINER, List.of("*.example.org", "db.example.org")))
                .isEqualTo("db.example.org");
        assertThat(StartScreen.shown(CONTAINER, List.of("2001:db8::1"))).isEqualTo("[2001:db8::1]");
    }

    @Test
    void nameOfAMachine_isShown() {
        assertThat(StartScreen.shown("db1", List.of("db.example.org"))).isEqualTo("db1");
    }
}
