package dev.longboat.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.access.DeniedException;
import dev.longboat.access.Grant;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Rights;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Shows what a revert would do, before anybody does it.
final class PreviewTest {
    private final Store store = Store.open(
            new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(7), false),
            StoreOptions.builder().memoryBytes(8L << 20).segmentBytes(16 << 20).build());
    private long then;

    /// One key is deleted, one is changed, one is new, and one stays as it is.
    @BeforeEach
    void change() {
        for (String key : List.of("dir/changed", "dir/deleted", "dir/same", "elsewhere")) {
            store.put(key, "old");
        }
        then = store.revision();
        store.put("dir/changed", "new");
        store.delete("dir/deleted");
        store.put("dir/created", "new");
        store.put("elsewhere", "new");
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static String shown(RevertPreview.Item item) {
        return item.key() + ": " + text(item.now()) + " -> " + text(item.after());
    }

    private static String text(Optional<KeyValue> pair) {
        return pair.map(found -> found.value().text()).orElse("-");
    }

    @Test
    void preview_namesWhatWouldChange_andChangesNothing() {
        long before = store.revision();
        RevertPreview preview = Previews.ofRevert(
                new GuardedStore(store, Principal.EVERYBODY), Revert.to(KeyRange.prefix("dir/"), then), 10);
        assertThat(preview.items())
                .extracting(PreviewTest::shown)
                .containsExactly("dir/changed: new -> old", "dir/created: new -> -", "dir/deleted: - -> old");
        assertThat(preview.counts().created()).isEqualTo(1);
        assertThat(preview.counts().changed()).isEqualTo(1);
        assertThat(preview.counts().deleted()).isEqualTo(1);
        assertThat(preview.counts().unchanged()).isEqualTo(1);
        assertThat(preview.counts().revision()).isEqualTo(before);
        assertThat(store.revision()).isEqualTo(before);
    }

    @Test
    void preview_ofManyKeys_countsAllAndNamesTheFirst() {
        RevertPreview preview =
                Previews.ofRevert(new GuardedStore(store, Principal.EVERYBODY), Revert.to(KeyRange.all(), then), 1);
        assertThat(preview.items()).extracting(PreviewTest::shown).containsExactly("dir/changed: new -> old");
        assertThat(preview.counts().keys()).isEqualTo(4);
    }

    @Test
    void preview_ofVeryLongKeys_countsAllAndNamesFewer() {
        for (int i = 10; i < 60; i++) {
            store.put(i + "x".repeat(60_000), "new");
        }
        GuardedStore whole = new GuardedStore(store, Principal.EVERYBODY);
        RevertPreview preview = Previews.ofRevert(whole, Revert.to(KeyRange.all(), then), 100);
        assertThat(preview.items()).hasSizeBetween(2, 20);
        assertThat(preview.counts().deleted()).isEqualTo(51);
    }

    @Test
    void preview_forWhoMayReadAPart_isRefusedLikeTheRevert() {
        Rights rights = Rights.of(List.of(new Grant(Right.WRITE, KeyRange.prefix("dir/c"))));
        GuardedStore guarded = new GuardedStore(store, new Principal("eva", rights, false));
        assertThat(Previews.ofRevert(guarded, Revert.to(KeyRange.prefix("dir/c"), then), 10)
                        .items())
                .hasSize(2);
        assertThatThrownBy(() -> Previews.ofRevert(guarded, Revert.to(KeyRange.prefix("dir/"), then), 10))
                .isInstanceOf(DeniedException.class);
    }
}
