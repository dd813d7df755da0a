package dev.longboat.engine;

import dev.longboat.api.Lease;
import dev.longboat.rows.Change;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.time.Duration;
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

    /// Reads the leases from the rows of a table set. If rows are damaged, a lease is lost if its
    /// newest row may be among them. The keys that a lost lease held stay until they are deleted.
    static Leases of(TableSet set, Authors authors) throws IOException {
        Leases leases = new Leases(authors);
        try (RowCursor rows = set.cursor()) {
            try {
                UnreadableException.unlessDamaged(() -> leases.readUpwards(rows));
            } catch (UnreadableException e) {
                LOGGER.log(
                        System.Logger.Level.ERROR,
                        "some leases may be lost, and the keys that hang on those do not end by themselves any more: "
                                + e.getMessage());
                for (SortedRun run : set.runs()) {
                    leases.readAround(run, set);
                }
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

    /// Looks up each lease that a run names before and after its damage, if it has any. A lookup
    /// asks the filter of a table first, so it seldom meets a damaged block that lacks the lease.
    private void readAround(SortedRun run, TableSet set) throws IOException {
        try (RowCursor rows = run.cursor(Interest.ALL)) {
            boolean isWhole = succeeds(() -> {
                for (rows.seek(LeaseRows.first(), Long.MAX_VALUE); isAtLease(rows); rows.next()) {
                    lookUp(rows.key().clone(), set);
                }
            });
            if (!isWhole) {
                succeeds(() -> {
                    for (rows.seekBefore(LeaseRows.end(), Long.MAX_VALUE); isAtLease(rows); rows.previous()) {
                        lookUp(rows.key().clone(), set);
                    }
                });
            }
        }
    }

    private void lookUp(byte[] storedKey, TableSet set) throws IOException {
        succeeds(() -> set.find(storedKey, Long.MAX_VALUE).ifPresent(newest -> apply(storedKey, newest)));
    }

    /// Reads rows that may be damaged.
    private interface RowReading {
        void run() throws IOException;
    }

    /// Runs a reading, and returns false if it has ended at damage.
    private static boolean succeeds(RowReading reading) throws IOException {
        try {
            return UnreadableException.unlessDamaged(() -> {
                reading.run();
                return true;
            });
        } catch (UnreadableException _) {
            return false;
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
