package dev.longboat.engine.internal.read;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.View;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Change;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the keys that some revisions have written, in the order of the keys and in bounded memory.
/// A key counts if one of these writes is its newest change, or its history still tells of one.
/// Confined to one thread. Lifetime: borrows the read.
public final class WrittenKeys {
    /// How many rows are searched before this looks whether anybody still waits.
    private static final int ROWS_AT_ONCE = 1000;

    /// A key, with the oldest and the newest of the revisions that wrote it.
    public record Written(byte[] storedKey, long first, long last) {}

    private final ReadState read;
    private final Revisions revisions;
    private final boolean isWhole;
    private final VersionReader now;
    private final Deque<ChangeScan> scans = new ArrayDeque<>();
    private final Deque<Written> found = new ArrayDeque<>();
    private long rowsLeft;
    private ChangeScan.Check check = ChangeScan.Check.NONE;
    private boolean hasFoundAny;

    /// The revision of the newest change of the key that the scan is at; 0 if that is not known.
    private long newestRevision;

    /// For each key that is found, whether its last write is known to be its newest change.
    private final Deque<Boolean> areNewest = new ArrayDeque<>();

    /// Why it cannot be said that the revisions have written nothing.
    private Optional<RevisionException> doubt = Optional.empty();

    private final ChangeScan.Sink sink = new ChangeScan.Sink() {
        @Override
        public long through() {
            return revisions.last();
        }

        @Override
        public void add(long revision, int subRevision, byte[] storedKey, byte[] row) {
            if (revisions.spanOf(revision).isPresent()) {
                boolean isKnown =
                        !found.isEmpty() && Arrays.equals(found.getLast().storedKey(), storedKey);
                if (!isKnown) {
                    areNewest.add(revision == newestRevision);
                }
                found.add(new Written(
                        storedKey, revision, isKnown ? found.removeLast().last() : revision));
            }
        }
    };

    /// @param rowsMax the most rows to read
    /// @throws RevisionException when another prefix has forgotten the past of a
    ///     key that an undo would bring back, or may have forgotten such a key
    public WrittenKeys(ReadState read, Undo undo, long rowsMax) throws IOException {
        this.read = read;
        this.revisions = undo.revisions();
        this.isWhole = !undo.skipsConflicts();
        this.now = read.reader(View.NEWEST);
        this.rowsLeft = rowsMax;
        long before = revisions.first() - 1;
        List<KeyRange> parts = undo.keys().without(undo.leftOut());
        List<Key> forgotten = parts.stream()
                .flatMap(keys -> read.reach().prefixHorizons().forgottenAt(keys, before).stream())
                .distinct()
                .toList();
        // A key whose newest change is not among the revisions need not come back, and that change
        // is known unless deleted keys are dropped. But it may be a conflict.
        check = (storedKey, newest) -> {
            Key key = Key.ofStored(storedKey);
            if (newest != null && parts.stream().anyMatch(keys -> keys.contains(key)) && mayBeConflict(storedKey)) {
                read.reach().checkKept(KeyRange.only(key), before);
            }
        };
        forgotten.forEach(prefix -> search(KeyRange.prefix(prefix.bytes())));
        boolean isHarmless = forgotten.stream()
                        .allMatch(prefix -> read.reach().of(prefix.stored()).droppedBelow() <= revisions.first())
                && next().isEmpty();
        parts.forEach(keys -> keys.without(forgotten).forEach(this::search));
        check = now.mayHaveGapsFrom(revisions.first()) ? this::checkGap : ChangeScan.Check.NONE;
        Optional<Written> first = isHarmless && !forgotten.isEmpty() ? next() : Optional.empty();
        if (first.isPresent()) {
            found.addFirst(first.get());
            areNewest.addFirst(true);
        } else { // Without any key, the revisions have probably written forgotten ones.
            parts.forEach(keys -> read.reach().checkKept(keys, before));
        }
    }

    /// A key may have lost the very rows by which it would be found. Mostly it cannot be told which
    /// revisions these had, so only a key that [#mayBeConflict] refuses the undo.
    private void checkGap(byte[] storedKey, @Nullable Change newest) throws IOException {
        if (!StoredKeys.isData(storedKey) || read.reach().of(storedKey).horizon() >= revisions.first()) {
            return;
        }
        VersionReader.Gap gap =
                now.gapFrom(storedKey, newest, revisions.first()).orElse(null);
        if (gap != null && gap.first() <= revisions.last()) {
            Key key = Key.ofStored(storedKey);
            RevisionException refusal = RevisionException.forgotten(key, revisions.first(), gap.oldestKept());
            if (revisions.spanOf(gap.first()).isPresent()
                    || revisions.spanOf(gap.last()).isPresent()) {
                throw refusal;
            } else if (mayBeConflict(storedKey) && !isTold(storedKey, revisions.last())) {
                throw RevisionException.untold(key, revisions.first(), gap.oldestKept());
            }
            doubt = Optional.of(refusal);
        }
    }

    /// Whether a key has existed since the revisions, and has been changed more than once since
    /// they began. An undo that passed over it might take back half of a transaction.
    private boolean mayBeConflict(byte[] storedKey) throws IOException {
        return isWhole
                && now.find(storedKey)
                        .filter(live -> live.createRevision() <= revisions.last()
                                && live.at().revision() > revisions.last()
                                && live.at().previousRevision() >= revisions.first())
                        .isPresent();
    }

    private void search(KeyRange keys) {
        scans.add(new ChangeScan(new Watcher(keys, revisions.first(), () -> {}), revisions.first(), false));
    }

    /// Returns the next key; empty after the last.
    ///
    /// @throws InvalidRequestException when that takes more rows than may be read
    /// @throws RevisionException when a trim or the retention has removed what they wrote
    public Optional<Written> next() throws IOException {
        while (!scans.isEmpty() || !found.isEmpty()) {
            if (!scans.isEmpty() && found.size() < 2) { // The last key may have further rows.
                step();
            } else {
                Written key = found.removeFirst();
                if (areNewest.removeFirst() || isTold(key.storedKey(), key.last())) {
                    hasFoundAny = true;
                    return Optional.of(key);
                }
            }
        }
        if (!hasFoundAny && doubt.isPresent()) {
            throw doubt.get();
        }
        return Optional.empty();
    }

    private void step() throws IOException {
        Cancellation.check();
        if (rowsLeft <= 0) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_LARGE,
                    "so much has changed since revision " + revisions.first()
                            + " that it takes long to find out what that did: revert its keys instead, or"
                            + " ask somebody who may write all keys");
        }
        ChangeScan.Check noting = (storedKey, newest) -> {
            newestRevision = newest == null ? 0 : newest.at().revision();
            check.key(storedKey, newest);
        };
        if (scans.getFirst().step(read.set(), (int) Math.min(rowsLeft, ROWS_AT_ONCE), sink, noting)) {
            scans.removeFirst();
        }
        rowsLeft -= ROWS_AT_ONCE;
    }

    /// Whether it does not depend on merges that a key has a row of this revision.
    private boolean isTold(byte[] storedKey, long revision) throws IOException {
        Predicate<Change> isIt = change -> change.at().revision() == revision;
        return now.newestChange(storedKey).filter(isIt).isPresent()
                || now.changes(storedKey, revision + 1, 1).stream().anyMatch(isIt);
    }
}
