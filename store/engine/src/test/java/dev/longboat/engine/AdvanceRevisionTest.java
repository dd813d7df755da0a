package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.ManifestState;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests a store whose revision is moved ahead while it runs.
final class AdvanceRevisionTest {
    private static final long FAR = 1_800_000_000_000_000L;
    private static final Key KEY = Key.of("key");

    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private final SimDisk disk = new SimDisk();
    private Store store = open();

    @AfterEach
    void close() {
        store.close();
    }

    private Store open() {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), StoreOptions.tiny());
    }

    private static List<Long> revisions(StoreWatch watch) {
        List<Long> revisions = new ArrayList<>();
        for (boolean more = true; more; ) {
            try (PinnedBatch batch = watch.poll()) {
                batch.events().forEach(event -> revisions.add(event.revision()));
                more = batch.more();
            }
        }
        return revisions;
    }

    @Test
    void revision_movesAheadAndNeverBack_andThePastStaysReadable_alsoAfterARestart() {
        store.put("key", "old");
        store.advanceRevision(FAR);
        store.advanceRevision(5);
        store.close();
        store = open();
        assertThat(store.revision()).isEqualTo(FAR);

        store.put("key", "new");

        assertThat(store.get(KEY).orElseThrow().version().revision()).isEqualTo(FAR + 1);
        assertThat(List.of(2L, 1000L, FAR))
                .allMatch(revision -> store.get(KEY, View.at(revision))
                        .orElseThrow()
                        .value()
                        .text()
                        .equals("old"));
        store.undo(FAR + 1);
        assertThat(store.get(KEY).orElseThrow().value().text()).isEqualTo("old");
    }

    @Test
    void watches_missNothingOnEitherSideOfTheGap() {
        try (StoreWatch current = store.core().watch(WatchQuery.prefix("key"));
                StoreWatch behind = store.core().watch(WatchQuery.prefix("key"))) {
            store.put("key", "old");
            assertThat(revisions(current)).containsExactly(2L);

            store.advanceRevision(FAR);
            store.put("key", "new");

            assertThat(revisions(current)).containsExactly(FAR + 1);
            assertThat(revisions(behind)).containsExactly(2L, FAR + 1);
        }
        try (StoreWatch fromTheGap = store.core().watch(WatchQuery.prefix("key").from(1000))) {
            assertThat(revisions(fromTheGap)).containsExactly(FAR + 1);
        }
    }

    @Test
    void useEtcdSetup_keepsEarlierReleasesOut_andTakesNoRevision() {
        store.core().useEtcdSetup();

        assertThat(store.parts.manifest().state().features()).isEqualTo(ManifestState.ETCD_SETUP);
        assertThat(store.revision()).isEqualTo(1);
    }

    @Test
    void advance_beyondWhatJsonCanCount_isRefused() {
        assertThatThrownBy(() -> store.advanceRevision(Long.MAX_VALUE)).isInstanceOf(IllegalArgumentException.class);
    }
}
