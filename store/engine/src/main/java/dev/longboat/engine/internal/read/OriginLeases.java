package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Change;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.RowSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/// Reads the lease that a put has at the site which has made it. That site has the lease itself,
/// and any other a note under [SiteKeys#lease]:
///
/// ```
/// id u64 · time to live u64 · deadline u64, which only the lease of a put has
/// ```
///
/// Confined to one thread. Lifetime: borrows the history.
public final class OriginLeases {
    /// Stands for the end of a lease that is over.
    private static final Instant ENDED = Instant.ofEpochMilli(1);

    private final SiteKeyHistory history;
    private final RowSource set;
    private final long began;
    private final ValueReader values;

    OriginLeases(SiteKeyHistory history, RowSource set, long began, ValueReader values) {
        this.history = history;
        this.set = set;
        this.began = began;
        this.values = values;
    }

    /// Returns the value of a note.
    ///
    /// @param deadlineMs 0 for none
    public static byte[] note(Operation.Grant lease, long deadlineMs) {
        ByteBuffer note = ByteBuffer.allocate((deadlineMs == 0 ? 2 : 3) * Long.BYTES);
        note.putLong(lease.lease()).putLong(lease.ttlMillis());
        return (deadlineMs == 0 ? note : note.putLong(deadlineMs)).array();
    }

    /// Adds the lease that a row has at its origin, unless that is known to have ended. Other sites
    /// never learn of its end, so they tell it only while the row or its reprise is the newest.
    Update withLease(Update update, Change row) throws IOException {
        if (row instanceof Change.Put put && put.lease() != 0) {
            Optional<Operation.Grant> lease = LeaseRows.holding(set, put, began);
            return lease.isEmpty() ? update : leased(update, lease.get(), deadlineMs(put.lease()));
        }
        Optional<Value> noted = history.lender(row.at()).isPresent()
                ? noted(update.key(), row.at().revision())
                : Optional.empty();
        if (noted.isEmpty() || !isShown(update, row.at().revision())) {
            return update;
        }
        ByteBuffer note = ByteBuffer.wrap(noted.get().bytes());
        Operation.Grant lease = new Operation.Grant(note.getLong(), note.getLong());
        return leased(update, lease, note.hasRemaining() ? note.getLong() : 0);
    }

    private static Update leased(Update put, Operation.Grant lease, long deadlineMs) {
        return new Update(put.key(), put.kind(), put.rank(), put.author(), Optional.of(lease), deadlineMs);
    }

    private Optional<Value> noted(Key key, long revision) throws IOException {
        byte[] note = new SiteKeys(key).lease().stored();
        return set.find(note, revision).orElse(null) instanceof Change.Put row
                        && row.at().revision() == revision
                ? Optional.of(values.pair(note, row).value())
                : Optional.empty();
    }

    /// Whether the newest version of a key is a row from another site, or a reprise of that put.
    private boolean isShown(Update put, long revision) throws IOException {
        String again = RewrittenVersion.isAuthor(put.author()) ? put.author() : RewrittenVersion.authorFor(put.rank());
        return history.newest(put.key())
                .map(KeyValue::version)
                .filter(live -> live.revision() == revision || live.author().equals(again))
                .isPresent();
    }

    /// Returns the deadline of a lease of this site by the wall clock; 0 if no put has granted it.
    private long deadlineMs(long lease) throws IOException {
        if (LeaseRows.find(set, lease, began)
                .filter(row -> LeaseRows.Kind.of(row) == LeaseRows.Kind.EXPIRING)
                .isEmpty()) {
            return 0;
        }
        // After damage, the put is still sent, like one with a granted lease.
        return UnreadableException.orIfDamaged(() -> DeadlineRows.wallMillis(set, lease), 0L);
    }

    /// Returns the put of another site that a version stands for, if it has a lease there.
    public Optional<Update> elsewhere(Key key, long revision) throws IOException {
        return leasedPut(key, revision).filter(put -> put.lease().isPresent());
    }

    /// Returns when a version ends by the lease of another site; empty if it has none. A granted
    /// lease has at most its time to live left. That of a replaced version counts as over.
    public Optional<Instant> endElsewhere(Key key, long revision, Instant now) throws IOException {
        return leasedPut(key, revision)
                .map(put -> put.lease()
                        .map(lease -> put.deadlineMs() == 0
                                ? now.plusMillis(lease.ttlMillis())
                                : Instant.ofEpochMilli(put.deadlineMs()))
                        .orElse(ENDED));
    }

    /// Returns the put that has brought a version, or the original of that put, if it has a note.
    private Optional<Update> leasedPut(Key key, long revision) throws IOException {
        if (!history.isSite()
                || set.find(new SiteKeys(key).lease().stored(), revision).isEmpty()) {
            return Optional.empty();
        }
        Optional<Held> row = history.topRow(key, View.at(revision)).filter(it -> it.revision() == revision);
        Optional<Rank> original = row.flatMap(it -> RewrittenVersion.originalOf(it.update()));
        if (original.isPresent() && noted(key, revision).isEmpty()) {
            row = history.rowOf(key, original.get());
        }
        return row.isPresent() && noted(key, row.get().revision()).isPresent()
                ? row.map(Held::update)
                : Optional.empty();
    }
}
