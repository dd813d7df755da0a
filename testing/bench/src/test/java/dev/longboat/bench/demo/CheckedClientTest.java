package dev.longboat.bench.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.TestClients;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Door;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that a checked client accepts a server that answers correctly, during its run and at the
/// end, and detects a pair that another client has changed.
final class CheckedClientTest {
    private static final String PREFIX = "check/";

    private final MemoryServer server = MemoryServer.start();
    private final Tally tally = new Tally();

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "SESSION"})
    @Tag("ci")
    void serverThatAnswersRight_isFoundRight(Door door) throws IOException {
        CheckedClient client = new CheckedClient(door, PREFIX, 10, 7, tally);
        client.run(server.endpoint(), 400);
        assertThat(tally.writes()).isPositive();
        verify(client, door);
        assertThat(tally.violations()).isEmpty();
        try (LongboatClient other = TestClients.connect(server.endpoint())) {
            other.put(PREFIX + "another", "one too many");
        }
        verify(client, door);
        assertThat(tally.violations()).isNotEmpty();
    }

    private void verify(CheckedClient client, Door door) throws IOException {
        try (Connection connection = door.open(server.endpoint(), 1)) {
            client.verify(connection);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "SESSION"})
    void pairsOfSomebodyElse_areSeen(Door door) throws IOException {
        try (LongboatClient other = TestClients.connect(server.endpoint())) {
            for (int key = 0; key < 10; key++) {
                other.put(PREFIX + key, "not mine");
            }
        }
        new CheckedClient(door, PREFIX, 10, 7, tally).run(server.endpoint(), 400);
        assertThat(tally.violations()).hasSize(1);
    }
}
