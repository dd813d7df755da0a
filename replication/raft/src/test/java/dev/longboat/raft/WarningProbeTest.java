package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class WarningProbeTest {
    @Test
    void warning_isNamed_untilAStoryReachesIt() throws IOException {
        try (WarningProbe probe = new WarningProbe();
                Trio trio = new Trio(Damage.OPTIONS)) {
            assertThat(probe.unreached()).anyMatch(line -> line.contains("the leader refuses writes"));

            trio.cutOnly(trio.followers().getFirst());
            trio.lose(envelope -> envelope.message() instanceof Message.PartReply);
            trio.await(trio.putAsync(trio.leader(), "key", "x".repeat(10_000)));

            assertThat(probe.unreached())
                    .noneMatch(line -> line.contains("the leader refuses writes"))
                    .noneMatch(line -> line.contains("takes writes again"))
                    .anyMatch(line -> line.contains("the leader steps down"));
        }
    }
}
