package dev.longboat.engine.internal.txn;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftKey;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Moment;
import dev.longboat.rows.StoredKeys;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Finds the keys of an undo that have the wanted value only by chance. If a second transfer has
/// refilled an account, the first one is not half undone. So a key is not back if one of the
/// transactions that led to its value also wrote a key which the undo does not have. Confined to
/// one thread. Lifetime: borrows the read.
final class Coincidences {
    private final ReadState read;
    private final LaterChanges later;
    private final List<Suspect> suspects = new ArrayList<>();
    private final TreeSet<Long> revisions = new TreeSet<>();

    private record Suspect(Key key, List<Moment> writes) {}

    Coincidences(ReadState read, LaterChanges later) {
        this.read = read;
        this.later = later;
    }

    /// Notes a key with the wanted value, and the writes of others that have led to it.
    void add(byte[] storedKey, List<Moment> writes) {
        if (!writes.isEmpty()) {
            suspects.add(new Suspect(Key.ofStored(storedKey), writes));
            writes.forEach(write -> revisions.add(write.revision()));
        }
    }

    /// Returns those that are conflicts after all. This scans the keys that have changed since.
    List<LeftKey> find(ValueReader values) throws IOException {
        Set<Long> wider = suspects.isEmpty() ? Set.of() : writingOthers();
        return suspects.stream()
                .flatMap(suspect -> suspect.writes().stream()
                        .filter(write -> wider.contains(write.revision()))
                        .limit(1)
                        .map(write -> new LeftKey(
                                suspect.key(), LeftKey.Reason.CHANGED, write.revision(), values.author(write))))
                .toList();
    }

    private Set<Long> writingOthers() throws IOException {
        Set<Long> wider = new HashSet<>();
        try (RowCursor rows = read.set().cursor(Interest.changedFrom(revisions.first()))) {
            rows.seek(KeyRange.all().storedFrom(), Long.MAX_VALUE);
            while (rows.valid() && StoredKeys.isData(rows.key())) {
                Cancellation.check();
                long revision = rows.revision();
                if (revision < revisions.first()) {
                    ScanCursor.skipRowsOf(rows.key().clone(), rows);
                    continue;
                }
                if (revisions.contains(revision)
                        && !wider.contains(revision)
                        && !later.isOwn(rows.key().clone())) {
                    wider.add(revision);
                }
                rows.next();
            }
        }
        return wider;
    }
}
