package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Retention;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that a cursor lets go of its files, at whichever moment its time runs out, and that it
/// tells nothing of keys that are not shared.
final class PullCursorTest implements Clock, MessageSender {
    private final List<Message> sent = new ArrayList<>();
    private long millis;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void abandonedLoan_isClosed(int millisLeft) {
        SimDisk disk = new SimDisk();
        StorePorts ports = new StorePorts(disk, new SimClock(), new SimRandomness(1), false);
        Message.Query all = new Message.Compare(List.of(new RangeDigest(KeyRange.all(), 0, 0)));
        Message request = new Message.PullRequest(1, 0, 1, Map.of(), Optional.empty(), all);
        try (Store store = Store.open(ports, StoreOptions.tiny());
                Mesh mesh = new Mesh(SiteStore.begin(store, "bergen"), Share.ALL, this, this, MessageLimits.USUAL)) {
            IntStream.range(0, 200).forEach(i -> store.put("k" + i, ""));
            mesh.take(Envelopes.of("oslo", Optional.of("bergen"), new Watermark(1, 1), 1, 0, Share.ALL, request));

            millis += PullCursor.IDLE_MILLIS_MAX - millisLeft;
            var _ = mesh.step();
        }

        disk.requireAllClosed();
    }

    @Test
    @Tag("ci")
    void slowComparison_isGivenUp_whenAFullStoreNeedsItsFiles() {
        StorePorts ports = new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false);
        StoreOptions options = StoreOptions.tiny().toBuilder()
                .retention(Retention.newest())
                .quotaBytes(4 << 20)
                .build();
        Message.Query all = new Message.Compare(List.of(new RangeDigest(KeyRange.all(), 0, 0)));
        try (Store store = Store.open(ports, options);
                Mesh mesh = new Mesh(SiteStore.begin(store, "bergen"), Share.ALL, this, this, MessageLimits.USUAL)) {
            IntStream.range(0, 20).forEach(i -> store.put(Key.of("k" + i), new byte[50_000]));
            Message request = new Message.PullRequest(1, 0, 1, Map.of(), Optional.empty(), all);
            mesh.take(Envelopes.of("oslo", Optional.of("bergen"), new Watermark(1, 1), 1, 0, Share.ALL, request));
            IntStream.range(0, 20).forEach(i -> store.delete("k" + i));
            IntStream.range(0, 100).forEach(i -> takes(store, "filler" + i));
            assertThat(takes(store, "other")).isFalse();

            var _ = catchThrowable(mesh::step);

            assertThat(takes(store, "other")).isTrue();
        }
    }

    private static boolean takes(Store store, String key) {
        return catchThrowable(() -> store.put(Key.of(key), new byte[50_000])) == null;
    }

    @ParameterizedTest
    @ValueSource(strings = {"private/", "p"})
    void digestsBeyondTheShare_getTheSamePage_whicheverKeysAreThere(String prefix) {
        assertThat(answer(prefix, "private/token")).isEqualTo(answer(prefix, "other"));
    }

    /// Returns the first page of a site that has one key, which it does not share.
    private Message answer(String prefix, String key) {
        StorePorts ports = new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false);
        Message.Query often =
                new Message.Compare(Collections.nCopies(100, new RangeDigest(KeyRange.prefix(prefix), 0, 0)));
        Message request = new Message.PullRequest(1, 0, 1, Map.of(), Optional.empty(), often);
        Share share = new Share(List.of("public/"));
        try (Store store = Store.open(ports, StoreOptions.tiny());
                Mesh mesh = new Mesh(SiteStore.begin(store, "bergen"), share, this, this, MessageLimits.USUAL)) {
            store.put(key, "");
            mesh.take(Envelopes.of("oslo", Optional.of("bergen"), new Watermark(1, 1), 1, 0, Share.ALL, request));
        }
        return sent.getLast();
    }

    @Test
    void siteThatAsksInManyEpochs_keepsOnlyItsLatestLoans() {
        StorePorts ports = new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false);
        try (Store store = Store.open(ports, StoreOptions.tiny());
                Mesh mesh = new Mesh(SiteStore.begin(store, "bergen"), Share.ALL, this, this, MessageLimits.USUAL)) {
            IntStream.range(0, 10).forEach(i -> store.put("k" + i, ""));
            ask(mesh, "oslo", 1, 0);
            IntStream.rangeClosed(1, 20).forEach(epoch -> ask(mesh, "ship", epoch, 0));

            assertThat(ask(mesh, "oslo", 1, 1)).isEqualTo(Message.Outcome.MORE);
            assertThat(ask(mesh, "ship", 19, 1)).isEqualTo(Message.Outcome.MORE);
            assertThat(ask(mesh, "ship", 1, 1)).isEqualTo(Message.Outcome.GIVEN_UP);
        }
    }

    private Message.Outcome ask(Mesh mesh, String from, long epoch, int page) {
        Message request = new Message.PullRequest(1, page, 1, Map.of(), Optional.empty(), new Message.Follow(0));
        mesh.take(Envelopes.of(from, Optional.of("bergen"), new Watermark(epoch, 1), 1, 0, Share.ALL, request));
        return ((Message.PullPage) sent.getLast()).outcome();
    }

    /// Each look at the clock takes a millisecond.
    @Override
    public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis++);
    }

    @Override
    public long wallMillis() {
        return 0;
    }

    @Override
    public boolean isOpen() {
        return false;
    }

    @Override
    public void send(Envelope envelope) {
        sent.add(envelope.message());
    }
}
