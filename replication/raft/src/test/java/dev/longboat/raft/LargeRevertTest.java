package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.Transcript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows that a follower goes on to answer while it looks up what a revert brings back. All
/// followers do that at once, so their silence would end the lead (RA9).
final class LargeRevertTest {
    private static final int KEYS = 1000;
    private static final int AT_ONCE = 50;

    /// With so little memory nothing is cached, and calls of the disk stand for work.
    private static final StoreOptions OPTIONS = StoreOptions.tiny().withMemoryBytes(2 << 20);

    @Test
    @Tag("ci")
    void follower_spreadsItsWorkOverTheParts() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            Store leader = trio.store(trio.leader());
            NodeId follower = trio.followers().getFirst();
            long revision = putAll(leader, "old");
            putAll(leader, "new");
            trio.catchUp(follower, trio.leader());
            Transcript calls = Transcript.ofEverything();
            trio.disk(follower).record(calls);
            IntSummaryStatistics betweenMessages = new IntSummaryStatistics();
            trio.lose(envelope -> {
                if (envelope.from().equals(follower)) {
                    betweenMessages.accept(calls.take().size());
                }
                return false;
            });

            leader.revert(KeyRange.all(), revision);
            trio.catchUp(follower, trio.leader());

            assertThat((long) betweenMessages.getMax()).isLessThan(betweenMessages.getSum() / 2);
            assertThat(trio.store(follower)
                            .get(Key.of("key/999"))
                            .orElseThrow()
                            .value()
                            .bytes())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("old");
        }
    }

    private static long putAll(Store store, String value) {
        for (int first = 0; first < KEYS; first += AT_ONCE) {
            List<Operation> puts = IntStream.range(first, first + AT_ONCE)
                    .<Operation>mapToObj(i -> Operation.put("key/" + i, value))
                    .toList();
            store.commit(new Transaction(List.of(), puts, List.of()));
        }
        return store.revision();
    }
}
