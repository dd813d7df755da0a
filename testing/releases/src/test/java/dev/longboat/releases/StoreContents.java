package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/// Compares an embedded store with what a release read back from it. Immutable; holds no state.
final class StoreContents {
    private StoreContents() {}

    /// Fails unless the store holds what was recorded.
    static void check(Recording recording, Store store) {
        if (recording.name().startsWith("embedded-")) {
            assertThat(listing(store)).as("%s", recording).isEqualTo(recording.text());
        } else {
            ReadBack.of(recording).check(new StoreAnswers(store)::to);
        }
    }

    /// Lists the leases, and the keys at up to twenty revisions, as the recordings `embedded-…` do.
    private static List<String> listing(Store store) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "revision " + store.revision() + "  keys " + store.statistics().keys() + "  store " + store.id());
        for (LeaseStatus status : store.leases(0, 1000)) {
            Lease lease = status.lease();
            List<String> keys = store.core().heldKeys(lease, new byte[0], 1000).keys().stream()
                    .map(StoreContents::hex)
                    .toList();
            lines.add("Lease[id=%d, ttlMillis=%d, revision=%d] holds %s"
                    .formatted(lease.id(), lease.ttl().toMillis(), lease.revision(), keys));
        }
        lines.addAll(keysUpTo(store, store.revision()));
        return lines;
    }

    /// Lists the keys and their values at up to twenty revisions, from this one down.
    static List<String> keysUpTo(Store store, long newest) {
        List<String> lines = new ArrayList<>();
        for (long revision = newest; revision >= Math.max(1, store.oldestRevision()); revision -= 1 + newest / 20) {
            lines.add("at " + revision);
            try (Snapshot snapshot = store.snapshot(View.at(revision).skippingForgotten());
                    KeyCursor cursor = snapshot.range(KeyRange.all(), Order.ASCENDING)) {
                while (cursor.next()) {
                    lines.add(line(cursor.current()));
                }
            }
        }
        return lines;
    }

    private static String line(KeyValue pair) {
        KeyVersion version = pair.version();
        CRC32C crc = new CRC32C();
        crc.update(pair.value().bytes());
        return "  %s@%d.%d c%d v%d o%d s%d l%d %db:%08x"
                .formatted(
                        hex(version.key()),
                        version.revision(),
                        version.subRevision(),
                        version.createRevision(),
                        version.version(),
                        version.ordinal(),
                        version.stampMs(),
                        version.lease(),
                        version.valueBytes(),
                        crc.getValue());
    }

    private static String hex(Key key) {
        return HexFormat.of().formatHex(key.bytes());
    }
}
