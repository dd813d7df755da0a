package dev.longboat.bench.hostile.honest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.TestClients;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that a follower accepts a server that reports every change, even if the follower is far
/// behind.
final class WatchCheckerTest {
    private final MemoryServer server = MemoryServer.start();
    private final Tally tally = new Tally();
    private final WatchChecker watchChecker = new WatchChecker(
            server.endpoint(),
            () -> {
                throw new AssertionError("no call has failed, and yet it looks whether the server has ended");
            },
            new Complaints("a test", tally));

    @AfterEach
    void stop() {
        watchChecker.close();
        server.close();
    }

    @Test
    @Tag("ci")
    void followerThatIsBehind_catchesUp_withoutALookAtAnythingElse() {
        watchChecker.act();
        try (LongboatClient client = TestClients.connect(server.endpoint())) {
            for (int i = 0; i < 100; i++) {
                client.put(WatchChecker.PREFIX + i, "v");
            }
        }
        watchChecker.verify();
        assertThat(tally.violations()).isEmpty();
        assertThat(tally.comparisons()).isGreaterThan(100);
    }
}
