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
            deadlines.putIfAbsent(DeadlineRows.lease(key), DeadlineRows.millis(change));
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
    /// @param mayLackRenewals if so, each lease gets its whole time again, so that none ends early
    Totals end(Applied replayed, long revision, long keys, boolean mayLackRenewals) throws IOException {
        endSecond();
        Totals totals = replayed.totals();
        long commitTime = newestSecond.revision() > replayed.revision() ? newestSecond.stamp() : totals.commitTime();
        Moment at = new Moment(revision, 0, 0, commitTime, 0, 0);
        long uptime = deadlines.getOrDefault(DeadlineRows.UPTIME, 0L);
        if (mayLackRenewals && !deadlines.isEmpty()) {
            leases.forEach((id, lease) -> deadlines.put(id, uptime + lease.lease()));
        }
        for (Map.Entry<Long, Long> deadline : deadlines.entrySet()) {
            if (deadline.getKey() == DeadlineRows.UPTIME || leases.containsKey(deadline.getKey())) {
                add(DeadlineRows.deadline(deadline.getKey(), deadline.getValue(), replayed.index(), at));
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
