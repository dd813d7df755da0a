package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.Operation;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The rows in which the store keeps leases, in its own keyspace. Only the newest row of each
/// stored key counts, and older ones are never read.
///
/// ```
/// a lease        key      keyspace 0 · 'l' · id u64, big-endian
///                payload  a put's, its `lease` the time to live in milliseconds, its `version`
///                         the [Kind], from 1, its create revision that of the grant, its value
///                         empty;
///                         a delete's when the lease has ended
/// a leased key   key      keyspace 0 · 'k' · id u64, big-endian · the user's key
///                payload  a delete's
/// ```
///
/// A lease holds a key when the key's newest version names the lease. The row of a leased key only
/// tells where to look: there is one for each key that a lease holds, and there may be rows for
/// other keys too. Immutable; holds no state.
public final class LeaseRows {
    private static final byte LEASE = 'l';
    private static final byte LEASED_KEY = 'k';
    private static final int ID_OFFSET = 2;
    private static final int KEY_OFFSET = ID_OFFSET + Long.BYTES;

    /// How a lease ends.
    public enum Kind {
        /// It was asked for. It outlives its keys, and counts only the time for which the store
        /// runs.
        GRANTED,
        /// A put has granted it without the feature of real deadlines. It ends with its last key.
        IMPLICIT,
        /// A put has granted it. It ends with its last key, or at a deadline in real time.
        EXPIRING;

        /// Returns the kind that the row of a lease names.
        public static Kind of(Change.Put row) {
            return row.version() == 3 ? EXPIRING : row.version() == 2 ? IMPLICIT : GRANTED;
        }

        private long number() {
            return switch (this) {
                case GRANTED -> 1;
                case IMPLICIT -> 2;
                case EXPIRING -> 3;
            };
        }
    }

    private LeaseRows() {}

    /// Returns the place before the first lease among the stored keys.
    public static byte[] first() {
        return new byte[] {StoredKeys.SYSTEM, LEASE};
    }

    /// Returns the place after the last lease among the stored keys.
    public static byte[] end() {
        return new byte[] {StoredKeys.SYSTEM, LEASE + 1};
    }

    static byte[] ofLease(long id) {
        return StoredKeys.own(LEASE, id);
    }

    /// Returns the effect that grants a lease at this moment.
    public static Effect granted(Lease lease, Kind kind, Moment at) {
        Change row =
                Change.Put.own(at, lease.revision(), kind.number(), lease.ttl().toMillis());
        return new Effect(ofLease(lease.id()), row, 0);
    }

    /// Returns the row that a lease had at a revision, unless a merge has left it out.
    public static Optional<Change.Put> find(RowSource set, long lease, long revision) throws IOException {
        return set.find(ofLease(lease), revision).orElse(null) instanceof Change.Put row
                ? Optional.of(row)
                : Optional.empty();
    }

    /// Returns the grant of the lease that a put names; empty if that has ended by a revision.
    public static Optional<Operation.Grant> holding(RowSource set, Change.Put put, long revision) throws IOException {
        return find(set, put.lease(), revision)
                .filter(row -> row.createRevision() <= put.at().revision())
                .map(row -> new Operation.Grant(put.lease(), row.lease()));
    }

    /// Returns the effect that ends a lease at this moment.
    public static Effect ended(long lease, Moment at) {
        return new Effect(ofLease(lease), new Change.Delete(at), 0);
    }

    /// Returns the effect after which the lease may hold the key.
    public static Effect attached(long lease, Key key, Moment at) {
        return new Effect(ofLeasedKey(lease, key.bytes()), new Change.Delete(at), 0);
    }

    /// Returns the stored key of a leased key's row.
    public static byte[] ofLeasedKey(long id, byte[] key) {
        return StoredKeys.own(LEASED_KEY, id, KEY_OFFSET + key.length).put(key).array();
    }

    /// Whether this is the stored key of a lease's row.
    public static boolean isLease(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey, LEASE, KEY_OFFSET);
    }

    /// Whether this is the stored key of a leased key's row.
    public static boolean isLeasedKey(byte[] storedKey) {
        return storedKey.length > KEY_OFFSET && StoredKeys.isOwn(storedKey) && storedKey[1] == LEASED_KEY;
    }

    /// Returns the id of the lease from the stored key of either kind of row.
    public static long lease(byte[] storedKey) {
        return ByteBuffer.wrap(storedKey).getLong(ID_OFFSET);
    }

    /// Returns the user's key from the stored key of a leased key's row.
    public static Key key(byte[] storedKey) {
        byte[] key = Arrays.copyOfRange(storedKey, KEY_OFFSET - 1, storedKey.length);
        key[0] = Keyspace.DATA.id();
        return Key.ofStored(key);
    }

    /// Looks at the newest versions of keys.
    @FunctionalInterface
    public interface Holding {
        /// Whether the lease holds a key.
        boolean holds(Key key) throws IOException;
    }

    /// The keys that a lease may hold, in order, each once. Confined to one thread.
    public static final class Keys implements AutoCloseable {
        /// How many rows of one key are stepped over before a seek to the next key.
        private static final int STEPS_MAX = 8;

        /// A key counts once more for every 1,024 bytes, as it does in what a transaction may cost.
        private static final int LOOK_BYTES = 1024;

        private final RowCursor rows;
        private final long began;
        private final byte[] end;
        private byte @Nullable [] last;

        /// @param set what is older than the lease is not read, so damage there does not keep the
        ///     lease from ending
        /// @param began the revision of the read; rows of later revisions are skipped
        /// @param from the first key to look at; no bytes for all keys
        public Keys(RowSource set, long began, Lease lease, byte[] from) throws IOException {
            this.rows = set.cursor(Interest.changedFrom(lease.revision()));
            this.began = began;
            this.end = StoredKeys.own(LEASED_KEY, lease.id() + 1);
            try {
                rows.seek(ofLeasedKey(lease.id(), from), Long.MAX_VALUE);
            } catch (IOException | RuntimeException e) {
                rows.close();
                throw e;
            }
        }

        /// Returns the next keys that the lease does hold: at least one, if there is any among the
        /// keys that are looked at.
        ///
        /// @param holding tells whether the lease holds a key
        /// @param keysMax the most keys to return
        /// @param bytesMax the most bytes that the deletes of these keys take together
        /// @param looksMax the most keys to look at; a long key counts as several
        public HeldKeys held(Holding holding, int keysMax, long bytesMax, int looksMax) throws IOException {
            List<Key> held = new ArrayList<>();
            long bytes = 0;
            int looks = 0;
            for (Optional<Key> next = next(); next.isPresent(); next = next()) {
                Key key = next.get();
                looks += 1 + (KEY_OFFSET + key.size()) / LOOK_BYTES;
                if (looks > looksMax) {
                    return new HeldKeys(held, true);
                }
                if (holding.holds(key)) {
                    bytes += EntryCodec.deleteBytesMax(key);
                    if (held.size() == keysMax || (bytes > bytesMax && !held.isEmpty())) {
                        return new HeldKeys(held, true);
                    }
                    held.add(key);
                }
            }
            return new HeldKeys(held, false);
        }

        /// The key that was looked at last.
        ///
        /// @throws IllegalStateException when no key was looked at
        public Key reached() {
            if (last == null) {
                throw new IllegalStateException("no key was looked at");
            }
            return key(last);
        }

        private Optional<Key> next() throws IOException {
            for (int steps = 0; rows.valid() && Arrays.compareUnsigned(rows.key(), end) < 0; steps++) {
                boolean isNew = !Arrays.equals(rows.key(), last);
                if (isNew && rows.revision() <= began) {
                    last = rows.key().clone();
                    rows.next();
                    return Optional.of(key(last));
                }
                if (isNew || steps < STEPS_MAX) {
                    rows.next();
                } else {
                    rows.seek(Arrays.copyOf(rows.key(), rows.key().length + 1), Long.MAX_VALUE);
                }
            }
            return Optional.empty();
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
