package dev.longboat.engine.internal.salvage;

import dev.longboat.api.Key;
import dev.longboat.engine.internal.lsm.ClockCorrections;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.Effect;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Copies the store's own rows, which come before all others, and makes them agree with the keys
/// that are left. Leased keys and deadlines are written anew. Confined to one thread.
final class OwnRowCopy {
    private final RowSorter rows;
    private final Map<Long, Change.Put> leases = new HashMap<>();
    private final Map<Long, Long> deadlines = new HashMap<>();
    private DeadlineRows.Reading reading = DeadlineRows.Reading.NONE;
    private byte[] lastKey = {};
    private long authorsNamed;
    private long authorsSeen;
    private boolean hasCorrections;

    /// The row of the time index that is held back, and that with the highest revision.
    private Change.@Nullable Put second;

    private Moment newestSecond = Moment.NEVER;
    private long puts;
    private long deletes;

    OwnRowCopy(RowSorter rows) {
        this.rows = rows;
    }

    /// Takes the next of the store's own rows.
    void row(byte[] key, Change change) throws IOException {
        boolean isNewest = !Arrays.equals(key, lastKey);
        if (isNewest) {
            endSecond();
        }
        lastKey = key;
        if (TimeIndex.isKey(key) && change instanceof Change.Put put) {
            // The entry behind a gap seems to begin its second, so the oldest row is the true one,
            // unless the clock has passed that second twice.
            second = isNewest || !hasCorrections ? put : second;
        } else if (DeadlineRows.isKey(key)) {
            long id = DeadlineRows.lease(key);
            if (deadlines.putIfAbsent(id, DeadlineRows.millis(change)) == null && id == DeadlineRows.UPTIME) {
                reading = DeadlineRows.Reading.of(change);
            }
        } else if (isNewest && change instanceof Change.Put put) {
            if (LeaseRows.isLease(key)) {
                leases.put(LeaseRows.lease(key), put);
            } else if (Author.isAuthor(key)) {
                authorsNamed = Math.max(authorsNamed, Author.of(key, put).number());
            }
            hasCorrections |= ClockCorrections.isKey(key);
            rows.add(key, put);
        }
    }

    /// Writes a row of the time index. Its counts never fall, though entries behind a gap lack
    /// some.
    private void endSecond() throws IOException {
        Change.Put row = second;
        second = null;
        if (row != null) {
            puts = Math.max(puts, row.version());
            deletes = Math.max(deletes, row.lease());
            newestSecond = row.at().revision() > newestSecond.revision() ? row.at() : newestSecond;
            rows.add(lastKey, hasCorrections ? row : new Change.Put(row.at(), 0, puts, deletes, row.value()));
        }
    }

    /// Notes the author of any row.
    void see(Change change) {
        authorsSeen = Math.max(authorsSeen, change.at().author());
    }

    /// Lets the lease of a key's newest version hold the key, and returns whether there is one.
    boolean attach(byte[] key, Change.Put put) throws IOException {
        Change.Put lease = leases.get(put.lease());
        if (lease == null || lease.createRevision() > put.at().revision()) {
            return false;
        }
        add(LeaseRows.attached(
                put.lease(),
                Key.ofStored(key),
                new Moment(put.at().revision(), 0, 0, put.at().stamp(), 0, 0)));
        return true;
    }

    /// Adds the last rows, and returns the totals of the new store.
    ///
    /// @param replayed how far the manifest and the entries lead
    /// @param mayLackRenewals if so, each lease gets its whole time again, so that none ends early.
    ///     But a deadline in real time stays, as it does in a restore
    Totals end(Applied replayed, long revision, long keys, boolean mayLackRenewals) throws IOException {
        endSecond();
        Totals totals = replayed.totals();
        long commitTime = newestSecond.revision() > replayed.revision() ? newestSecond.stamp() : totals.commitTime();
        Moment at = new Moment(revision, 0, 0, commitTime, 0, 0);
        Long uptime = deadlines.remove(DeadlineRows.UPTIME);
        if (uptime != null) {
            add(DeadlineRows.uptime(uptime, reading, replayed.index(), at));
        }
        for (Map.Entry<Long, Change.Put> each : leases.entrySet()) {
            Change.Put lease = each.getValue();
            Long deadline = deadlines.get(each.getKey());
            if (LeaseRows.Kind.of(lease) == LeaseRows.Kind.EXPIRING) {
                long granted = lease.at().stamp() + reading.realMillis() - reading.wallMillis();
                deadline = deadline == null ? Long.valueOf(Math.max(0, granted + lease.lease())) : deadline;
            } else if (mayLackRenewals && (uptime != null || !deadlines.isEmpty())) {
                deadline = (uptime == null ? 0 : uptime) + lease.lease();
            }
            if (deadline != null) {
                add(DeadlineRows.deadline(each.getKey(), deadline, replayed.index(), at));
            }
        }
        if (authorsSeen > authorsNamed) {
            // Otherwise a new author would get the number, and with it the changes, of a lost one.
            Author last = new Author(authorsSeen, "unknown author " + authorsSeen, true);
            rows.add(last.storedKey(), last.row(at));
        }
        return new Totals(
                commitTime, keys, Math.max(keys, Math.max(puts, totals.puts())), Math.max(deletes, totals.deletes()));
    }

    private void add(Effect effect) throws IOException {
        rows.add(effect.storedKey(), effect.change());
    }
}
