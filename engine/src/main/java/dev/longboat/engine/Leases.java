package dev.longboat.engine;

import dev.longboat.api.Lease;
import dev.longboat.rows.Change;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.MergingCursor;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// The leases that exist according to the committed entries. When they end is known to the [Lessor]
/// alone.
///
/// Safe for concurrent use; only the store-journal thread makes changes (during replay, the thread
/// that opens the store).
final class Leases {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    /// Is told of changes.
    interface Listener {
        /// A lease was granted.
        void granted(Lease lease);

        /// A lease has ended.
        void ended(long id);
    }

    private static final Listener NOBODY = new Listener() {
        @Override
        public void granted(Lease lease) {}

        @Override
        public void ended(long id) {}
    };

    private final ConcurrentNavigableMap<Long, Lease> byId = new ConcurrentSkipListMap<>();
    private final Authors authors;
    private volatile Listener listener = NOBODY;

    private Leases(Authors authors) {
        this.authors = authors;
    }

    /// Reads the leases from the rows of a table set. If rows are damaged, the leases before and
    /// after the damage are found, and those in between are lost, unless they are in newer runs.
    /// The keys that a lost lease held stay until they are deleted.
    static Leases of(TableSet set, Authors authors) throws IOException {
        Leases leases = new Leases(authors);
        try (RowCursor rows = set.cursor()) {
            try {
                UnreadableException.unlessDamaged(() -> leases.readUpwards(rows));
            } catch (UnreadableException e) {
                LOGGER.log(
                        System.Logger.Level.ERROR,
                        "some leases are lost, and the keys that hang on them do not end by themselves any more: "
                                + e.getMessage());
                leases.readDownwards(rows);
                leases.readNewer(set.runs());
            }
        }
        return leases;
    }

    /// @return how many rows were read
    private int readUpwards(RowCursor rows) throws IOException {
        int count = 0;
        byte[] last = {};
        for (rows.seek(LeaseRows.first(), Long.MAX_VALUE); isAtLease(rows); rows.next()) {
            if (!Arrays.equals(rows.key(), last)) {
                last = rows.key().clone();
                apply(last, VersionReader.changeAt(rows));
            }
            count++;
        }
        return count;
    }

    /// Reads the leases from the last one back to the damage. The newest row of each lease comes
    /// last in this direction. So the lease at which the damage is met is lost, because its newest
    /// row may be missing.
    private void readDownwards(RowCursor rows) throws IOException {
        try {
            UnreadableException.unlessDamaged(() -> {
                int count = 0;
                Optional<Runnable> whole = Optional.empty();
                byte[] last = {};
                for (rows.seekBefore(LeaseRows.end(), Long.MAX_VALUE); isAtLease(rows); rows.previous()) {
                    byte[] key = rows.key().clone();
                    Change change = VersionReader.changeAt(rows);
                    if (!Arrays.equals(key, last)) {
                        whole.ifPresent(Runnable::run);
                    }
                    whole = Optional.of(() -> apply(key, change));
                    last = key;
                    count++;
                }
                whole.ifPresent(Runnable::run);
                return count;
            });
        } catch (UnreadableException _) {
            // This is the damage at which the first pass ended.
        }
    }

    /// Reads the leases of the runs that are newer than the damage, whatever their ids. No older
    /// run can have ended them.
    ///
    /// @param runs the runs, newest first
    private void readNewer(List<SortedRun> runs) throws IOException {
        for (int count = runs.size() - 1; count > 0; count--) {
            List<RowCursor> newer = new ArrayList<>();
            for (SortedRun run : runs.subList(0, count)) {
                newer.add(run.cursor(Interest.ALL));
            }
            try (RowCursor rows = new MergingCursor(newer)) {
                UnreadableException.unlessDamaged(() -> readUpwards(rows));
                return;
            } catch (UnreadableException _) {
                // The damage is in one of these runs.
            }
        }
    }

    private static boolean isAtLease(RowCursor rows) {
        return rows.valid() && LeaseRows.isLease(rows.key());
    }

    /// Attaches the listener. It is told of the existing leases at once, and from now on of every
    /// change.
    void attach(Listener told) {
        listener = told;
        byId.values().forEach(told::granted);
    }

    /// Applies the newest row of a lease.
    void apply(byte[] storedKey, Change change) {
        long id = LeaseRows.lease(storedKey);
        if (change instanceof Change.Put put) {
            Lease lease = new Lease(
                    id,
                    Duration.ofMillis(put.lease()),
                    put.at().revision(),
                    authors.name(put.at().author()));
            byId.put(id, lease);
            listener.granted(lease);
        } else {
            byId.remove(id);
            listener.ended(id);
        }
    }

    Optional<Lease> find(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    int count() {
        return byId.size();
    }

    /// Returns leases in the order of their ids.
    ///
    /// @param after only leases with a higher id are returned
    List<Lease> page(long after, int limit) {
        return byId.tailMap(after, false).values().stream().limit(limit).toList();
    }
}
