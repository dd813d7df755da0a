package dev.longboat.engine;

import dev.longboat.api.BackupException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.backup.internal.MomentLostException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives a store that nobody else uses the keys that it had at an earlier revision. It reverts
/// range by range, so any number of keys fits into memory. Users, leases and the history stay as
/// they are. Confined to one thread.
///
/// A revert leaves keys alone that had a granted lease. Such a key comes back here if its lease
/// still exists, and is missing otherwise, as it would be in any case once the lease had ended.
final class Rewind {
    private static final int RANGE_KEYS_MAX = 2000;
    private static final int RANGE_KEY_BYTES_MAX = 256 << 10;
    private static final int KEYS_NAMED_MAX = 10;
    private static final int RANGES_PER_PROGRESS = 100;

    private final Store store;
    private final long revision;
    private final boolean hasDamage;
    private final Optional<List<Key>> skipped;
    private final Consumer<String> progress;
    private long leftOut;

    /// @param hasDamage whether files of the store are known to be damaged
    /// @param skipped the prefixes whose keys stay as they are. If present, purged keys stay too
    Rewind(Store store, long revision, boolean hasDamage, Optional<List<Key>> skipped, Consumer<String> progress) {
        this.store = store;
        this.revision = revision;
        this.hasDamage = hasDamage;
        this.skipped = skipped;
        this.progress = progress;
    }

    /// Returns the revision that a store had at a time.
    ///
    /// @throws BackupException when the store cannot be read as of then
    static long revisionAt(Store store, Instant time) {
        try {
            long revision = store.revisionAt(time);
            if (revision <= 1) {
                throw new BackupException("nothing had been written to the store by " + time);
            }
            return revision;
        } catch (RevisionException e) {
            if (e.reason() == RevisionException.Reason.AMBIGUOUS) {
                throw new BackupException("the backup cannot be restored as of " + time + ": " + e.getMessage());
            }
            throw new BackupException(
                    "the backup does not reach back to " + time + ": " + e.getMessage(), new MomentLostException(0));
        }
    }

    /// Makes the keys what they were at the revision.
    ///
    /// @return how many keys are missing because their lease has ended
    /// @throws BackupException when the version that a key had then is forgotten or damaged
    long run() {
        try {
            long ranges = 0;
            for (KeyRange part : KeyRange.all().without(skipped.orElse(List.of()))) {
                for (KeyRange rest = part; !rest.isEmpty(); ) {
                    KeyRange range = firstPartOf(rest);
                    bringBack(range);
                    rest = KeyRange.ofStored(range.storedTo(), rest.storedTo());
                    if (++ranges % RANGES_PER_PROGRESS == 0) {
                        progress.accept("brought back about " + ranges * RANGE_KEYS_MAX + " keys");
                    }
                }
            }
            return leftOut;
        } catch (RevisionException e) {
            throw new BackupException(
                    "the backup no longer has all keys of that moment: " + e.getMessage(),
                    new MomentLostException(revision).initCause(e));
        }
    }

    /// Returns a range with few keys, both then and now.
    private KeyRange firstPartOf(KeyRange rest) {
        return Stream.of(View.at(revision), View.NEWEST)
                .flatMap(view -> firstKeyBeyond(rest, view).stream())
                .min(Key::compareTo)
                .map(end -> KeyRange.ofStored(rest.storedFrom(), end.stored()))
                .orElse(rest);
    }

    private Optional<Key> firstKeyBeyond(KeyRange rest, View view) {
        try (Snapshot snapshot = store.snapshot(view);
                KeyCursor keys = snapshot.keys(rest, Order.ASCENDING)) {
            for (int count = 0, bytes = 0; keys.next(); count++) {
                Key key = keys.current().key();
                if (count == RANGE_KEYS_MAX || bytes >= RANGE_KEY_BYTES_MAX) {
                    return Optional.of(key);
                }
                bytes += key.size();
            }
            return Optional.empty();
        }
    }

    private void bringBack(KeyRange range) {
        try (Snapshot then = store.snapshot(View.at(revision));
                KeyCursor keys = then.keys(range, Order.ASCENDING)) {
            while (keys.next()) {
                if (keys.current().version().lease() != 0) {
                    bringBackLeased(keys.current());
                }
            }
        }
        LeftAlone left = store.revert(range, revision).leftAlone();
        if (left.lost() > 0) {
            String keys = left.named().stream()
                    .filter(LeftKey::isConflict)
                    .limit(KEYS_NAMED_MAX)
                    .map(key -> key.key().toString())
                    .collect(Collectors.joining(", ", " (" + left.lost() + " in all): ", ""));
            if (hasDamage || skipped.isEmpty()) {
                String cause =
                        "the backup cannot tell what some keys were at that moment, because they have been purged or"
                                + " forgotten since" + (hasDamage ? ", or are damaged" : "");
                String hint = hasDamage ? "" : ". --skip-forgotten leaves them as the backup has them";
                throw new BackupException(cause + keys + hint, new MomentLostException(revision));
            }
            progress.accept("purged or forgotten keys stay as the backup has them" + keys);
        }
        leftOut += left.leased() + left.expired();
    }

    private void bringBackLeased(KeyValue old) {
        KeyVersion version = old.version();
        if (store.lease(version.lease())
                .filter(status -> status.lease().holds(version))
                .isEmpty()) {
            store.delete(old.key());
        } else if (store.get(old.key())
                .filter(now -> now.version().revision() == version.revision())
                .isEmpty()) {
            try (Upload upload = store.upload()) {
                store.commit(Transaction.of(new Operation.Put(old.key(), upload.copy(old.value()), version.lease())));
            }
        }
    }
}
