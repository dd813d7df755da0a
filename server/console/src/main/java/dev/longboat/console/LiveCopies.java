package dev.longboat.console;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.WriteFilter;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The live copies of an etcd that a store holds. Safe for concurrent use.
///
/// @param whole the store, with the right to read everything
record LiveCopies(GuardedStore whole, WriteFilter filter, Optional<FollowedEtcd> etcd) {
    private static final int SHOWN_MAX = 20;
    private static final int LINE_BYTES_MAX = 1000;

    /// A copy as the page gets it. Immutable.
    ///
    /// @param refusesWrites whether the server refuses writes to its keys
    /// @param writesBack whether it has `--follow-write`
    record Shown(String prefix, boolean refusesWrites, boolean writesBack) {}

    /// Returns the first keys of a folder of the copies' state. A value that is too long to be a
    /// line of a copy is left out. May block on disk.
    ///
    /// @param whole the store, with the right to read everything
    static List<StoredKey> records(GuardedStore whole, String folder, Order order, int keysMax) {
        List<StoredKey> records = new ArrayList<>();
        try (GuardedSnapshot now = whole.snapshot();
                KeyCursor keys = now.range(KeyRange.prefix(folder), order)) {
            while (records.size() < keysMax && keys.next()) {
                records.add(StoredKey.of(keys.current(), keys.current().value().size() <= LINE_BYTES_MAX));
            }
        }
        return records;
    }

    /// Returns the copies that are not finished; empty if there are none.
    Optional<List<Shown>> shown() {
        return Json.ifAny(records(whole, CopyStatus.CHECKPOINTS.toStringUtf8(), Order.ASCENDING, SHOWN_MAX).stream()
                .filter(stored ->
                        Checkpoint.decode(stored).filter(it -> !it.isFinished()).isPresent())
                .map(stored -> shown(stored.key())));
    }

    private Shown shown(ByteString checkpoint) {
        String prefix = CopyStatus.prefixOf(checkpoint).toStringUtf8();
        return new Shown(
                prefix,
                filter.refuses(KeyRange.only(WireKeys.key(checkpoint))),
                etcd.filter(it -> it.prefix().equals(prefix)).isPresent());
    }
}
