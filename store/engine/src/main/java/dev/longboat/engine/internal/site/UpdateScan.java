package dev.longboat.engine.internal.site;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.LastWrites;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.read.Salvage;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Change;
import dev.longboat.rows.UpdateTags;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tells all updates that a site holds of a range, key by key. Those of a key come in an order in
/// which another site can merge them as rows: the settlements, its rows from the oldest on, the
/// versions beside them, the erases, the floor, and the kept writes. Of the erases the highest
/// comes first, so that the others add no row to the key there. Its memory hardly grows with the
/// history of a key. Confined to one thread at a time. Lifetime: keeps files open until it is
/// closed.
public final class UpdateScan implements AutoCloseable {
    private static final int ROWS_AT_ONCE = 512;

    private final ReadPath reads;
    private final ReadState read;
    private final SiteKeyHistory history;
    private final Salvage salvage;
    private final ScanCursor keys;

    /// The next rows of the present key, oldest first.
    private final Deque<Change> rows = new ArrayDeque<>();

    /// The newest revision of each further group of its rows, oldest first.
    private final Deque<Long> groups = new ArrayDeque<>();

    /// What is left of the keys beside it.
    private final Deque<KeyRange> shelves = new ArrayDeque<>();

    private @Nullable ScanCursor shelf;
    private long toldRevision;

    /// The revision of the oldest row of the present key. No delete from there on is removed.
    private long oldestRevision;

    /// The ordinal of that row.
    private long oldestOrdinal;

    /// The highest ordinal that has been told of the present key.
    private long toldOrdinal;

    private boolean isWithinKey;

    /// Whether the first of the shelves, or the open one, has the settlements of the key.
    private boolean isSettling;

    private UpdateScan(ReadPath reads, ReadState read, KeyRange range) throws IOException {
        this.reads = reads;
        this.read = read;
        this.history = SiteKeyHistory.of(read, 0, reads.values());
        this.salvage = reads.salvage(read);
        VersionReader reader = new VersionReader(salvage, read.reach(), read.revision(), View.NEWEST);
        this.keys = ScanCursor.allKeys(salvage, reader, reads.values(), range, Order.ASCENDING);
    }

    static UpdateScan open(ReadPath reads, KeyRange range) {
        ReadState read = reads.beginApplied();
        try {
            return new UpdateScan(reads, read, range);
        } catch (IOException e) {
            read.close();
            throw Failures.ofRead(e);
        }
    }

    /// Returns the next update; empty when there is none. May block on disk.
    public Optional<Held> next() {
        try {
            Optional<Held> next = Optional.empty();
            while (next.isEmpty() && (isWithinKey || keys.look())) {
                next = salvage.attempt(this::step);
            }
            return next;
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Takes the next step with the present key, which may bring an update. No step is taken again,
    /// even if it fails.
    private Optional<Held> step() throws IOException {
        if (!isWithinKey) {
            beginKey(keys.key());
        } else if (isSettling) {
            return nextBeside();
        } else if (!rows.isEmpty()) {
            toldRevision = rows.getFirst().at().revision();
            oldestRevision = Math.min(oldestRevision, toldRevision);
            oldestOrdinal = Math.min(oldestOrdinal, rows.getFirst().at().ordinal());
            return told(history.row(keys.key(), rows.removeFirst()));
        } else if (!groups.isEmpty()) {
            load(groups.removeFirst());
        } else if (shelf != null || !shelves.isEmpty()) {
            return nextBeside().flatMap(this::told);
        } else {
            isWithinKey = false;
            return history.reachedBeyond(keys.key(), toldOrdinal);
        }
        return Optional.empty();
    }

    private Optional<Held> told(Held held) {
        if (!UpdateTags.isNote(held.update())) {
            toldOrdinal = Math.max(toldOrdinal, held.rank().ordinal());
        }
        return Optional.of(held);
    }

    private void beginKey(Key key) throws IOException {
        isWithinKey = true;
        toldOrdinal = 0;
        toldRevision = 0;
        oldestRevision = Long.MAX_VALUE;
        oldestOrdinal = Long.MAX_VALUE;
        groups.add(read.revision());
        SiteKeys own = new SiteKeys(key);
        if (history.hasRows(own.beside())) {
            shelves.addAll(List.of(own.shelf(SiteKeys.Shelf.VERSIONS), own.shelf(SiteKeys.Shelf.ERASED)));
        }
        if (history.floor(key).isPresent()) {
            shelves.add(KeyRange.only(own.floor()));
        }
        if (history.hasRows(own.registers(SiteKeys.Register.SETTLED))) {
            shelves.addFirst(own.registers(SiteKeys.Register.SETTLED));
            isSettling = true;
        }
        if (history.hasRows(own.registers(SiteKeys.Register.KEPT))) {
            shelves.add(own.registers(SiteKeys.Register.KEPT));
        }
    }

    /// Walks from a revision down to what has been told, and keeps the oldest rows of these.
    private void load(long revision) throws IOException {
        history.visit(keys.key(), View.at(revision), change -> {
            if (change.at().revision() <= toldRevision) {
                return false;
            }
            if (rows.size() == ROWS_AT_ONCE) {
                groups.addFirst(rows.getLast().at().revision());
                rows.clear();
            }
            rows.addFirst(change);
            return true;
        });
    }

    /// Moves by one of the keys beside the present one.
    private Optional<Held> nextBeside() throws IOException {
        boolean wasSettling = isSettling;
        isSettling = false; // It stays so if the shelf ends or fails.
        if (shelf == null) {
            KeyRange range = shelves.removeFirst();
            boolean isOfErases = range.equals(new SiteKeys(keys.key()).shelf(SiteKeys.Shelf.ERASED));
            shelf = history.keys(range, isOfErases ? Order.DESCENDING : Order.ASCENDING);
        }
        boolean hasNext = false;
        try {
            hasNext = shelf.next();
        } finally {
            if (!hasNext) {
                shelf.close();
                shelf = null;
            }
        }
        if (shelf == null) {
            return Optional.empty();
        }
        isSettling = wasSettling;
        if (LastWrites.isNote(shelf.key())) {
            return history.beside(shelf.key());
        }
        Held held = history.beside(shelf.key()).orElseThrow();
        return isStale(held) ? Optional.empty() : Optional.of(held);
    }

    /// Whether an update beside the key is below its floor, forgotten, or the copy of a row.
    private boolean isStale(Held held) throws IOException {
        Key key = held.update().key();
        Rank rank = held.rank();
        boolean mayBeForgotten = held.isPut() && history.forgets() && rank.ordinal() < oldestOrdinal;
        return history.floor(key).filter(floor -> floor.beats(rank)).isPresent()
                || (mayBeForgotten && history.isForgottenWithoutRows(held))
                || (held.update().kind() == Update.Kind.DELETE && history.hasWrittenFrom(key, rank, oldestRevision));
    }

    /// See `Snapshot.isInTheWay`.
    public boolean isInTheWay() {
        return reads.space().isHinderedBy(read.set());
    }

    @Override
    public void close() {
        if (shelf != null) {
            shelf.close();
        }
        keys.close();
        read.close();
    }
}
