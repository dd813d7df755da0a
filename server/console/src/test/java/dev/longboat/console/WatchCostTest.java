package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.calls.CallStatistics;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.testkit.SimDisk;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Checks what a stream of changes takes of the server, and that it gives everything back.
final class WatchCostTest {
    private final SimDisk disk = new SimDisk();
    private final OpenConsole console = new OpenConsole(disk, StoreOptions.tiny());
    private final Caller page = console.anybody();

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void streamsThatAreCutAndGoOn_leaveNoFileOpen() throws Exception {
        long revision = console.putMany("a/", 200);
        console.putMany("b/", 30);
        console.budget.open().take(console.budget.bytesMax() - 600_000); // So it is read in parts.
        Event first = page.follow("/watch", 1, "from_revision", revision).getFirst();
        assertThat(page.with("last-event-id", first.id()).follow("/watch", 199)).hasSize(199);

        console.close();
        assertThat(disk.openFiles()).isEmpty();
    }

    /// The first turn checks the request, and the second reads the events.
    @Test
    void fewEvents_takeOneTurn_andAreNotHeldUntilTheNext() throws Exception {
        long revision = console.putMany("a/", 3);
        EventSink sink = new EventSink(4, () -> {});
        Caller waiting = page.waitingFor(3, () -> {
            assertThat(sink.events()).hasSize(3);
            assertThat(page.connectionBudget().bytesHeld()).isZero();
            console.store.put("last", "v");
        });
        assertThat(waiting.follow(sink, "/watch", "from_revision", revision)).hasSize(4);
    }

    @Test
    void streamAndItsEvents_areCounted() throws Exception {
        CallStatistics counts = console.resources.statistics();
        EventSink sink = new EventSink(3, () -> assertThat(counts.watches()).hasValue(1));
        page.follow(sink, "/watch", "from_revision", console.putMany("a/", 3));
        assertThat(counts.watches()).hasValue(0);
        assertThat(counts.watchEvents())
                .as("the client has left during the third")
                .hasValue(2);
    }

    /// Only a wait notices the interrupt.
    @Test
    void quietStream_tellsHowFarItHasCome_andWaits() {
        EventSink sink = new EventSink(1, () -> {
            console.store.put("other", "v");
            Thread.currentThread().interrupt();
        });
        try {
            assertThatThrownBy(() -> page.follow(sink, "/watch", "key", "quiet"))
                    .isInstanceOf(InterruptedException.class);
        } finally {
            var _ = Thread.interrupted();
        }
        assertThat(sink.lastId()).startsWith(console.store.revision() + "@" + console.store.id());
    }

    @Test
    void manyWatchesOfOneConnection_leaveOthersMemoryForThePast() {
        IntStream.range(0, 100).forEach(i -> console.store.put(i + "k".repeat(2000), "v"));
        page.connectionBudget().take(page.connectionBudget().room()); // So each watch stops after one event.
        List<KeyRange> ranges =
                IntStream.range(0, 10).mapToObj(_ -> KeyRange.all()).toList();
        try (JoinedWatch many = JoinedWatch.open(
                console.access.withoutCredentials(),
                ranges,
                keys -> WatchQuery.of(keys).from(2),
                PrefixHorizons.NONE,
                page.connectionBudget())) {
            assertThat(many.next()).isPresent();
            try (StoreWatch other = console.store
                            .core()
                            .watch(WatchQuery.of(KeyRange.all()).from(2));
                    PinnedBatch batch = other.poll()) {
                assertThat(batch.events()).hasSizeGreaterThan(15);
            }
        }
    }
}
