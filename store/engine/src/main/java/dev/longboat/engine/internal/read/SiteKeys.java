package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Value;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.rows.UpdateTags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The keys with which a site keeps what the rows of a key cannot say. Numbers are big-endian.
///
/// ```
/// key = length u16 · bytes        rank = ordinal u64 · stamp u64 · site · 0 · epoch u64
///
/// S                               the present epoch: "site epoch"
/// D                               the epochs that began before this row are disowned
/// A · author u64                  the lost name of that author, as learnt after a salvage
/// E · ~revision u64               the epoch of that revision, as learnt after a salvage
/// Q                               the site is in quarantine after a salvage
/// R · ~revision u64               every epoch, newest first: "site epoch"
/// k · key · v · rank · kind u8    a put or a delete that is kept beside the rows; its value
/// k · key · e · rank · kind u8    a version that was erased; a byte if that asks for no vacuum
/// k · key · s · ordinal · revision   the stamp of the rank of a row, if the row has a later one
/// f · key                         the floor: a rank below which everything has been removed
/// c · key · ordinal u64           versions with this ordinal may be in conflict
/// l · key                         the lease that a put of the same revision has at its origin
/// t · key                         the key is to be tidied
/// n · key · site                  the stamp up to which the writes of a site are settled
/// o · key · site                  the rank and the author of a site's kept write
/// p · key · site                  the value of that write
/// d · key                         versions have been removed while the key was not shared
/// U                               the keys that are not shared, or read-only
/// W                               read-only keys have been dropped, and are wanted back
/// ```
///
/// Keys that begin with other bytes belong to the room `mesh`. Immutable.
///
/// @param key the key of a program
public record SiteKeys(Key key) {
    public static final Key SELF = Key.of(Keyspace.SITES, "S");
    public static final Key DISOWNED = Key.of(Keyspace.SITES, "D");
    public static final Key QUARANTINE = Key.of(Keyspace.SITES, "Q");
    public static final KeyRange EPOCHS = KeyRange.prefix(Keyspace.SITES, "R");
    public static final KeyRange LEARNT_EPOCHS = KeyRange.prefix(Keyspace.SITES, "E");
    public static final KeyRange FLOORS_ANY = KeyRange.prefix(Keyspace.SITES, "f");
    public static final KeyRange BESIDE_ANY = KeyRange.prefix(Keyspace.SITES, "k");
    public static final KeyRange CONTESTED_ANY = KeyRange.prefix(Keyspace.SITES, "c");
    public static final KeyRange UNTIDY_ANY = KeyRange.prefix(Keyspace.SITES, "t");

    public static final Key UNSHARED = Key.of(Keyspace.SITES, "U");
    public static final Key REFETCH = Key.of(Keyspace.SITES, "W");
    public static final KeyRange SETTLED_ANY = KeyRange.prefix(Keyspace.SITES, "n");
    public static final KeyRange KEPT_ANY = KeyRange.prefix(Keyspace.SITES, "o");
    public static final KeyRange DROPPED_ANY = KeyRange.prefix(Keyspace.SITES, "d");
    public static final KeyRange LEASES_ANY = KeyRange.prefix(Keyspace.SITES, "l");

    /// The kinds that are kept beside a key, by their bytes.
    private static final List<Update.Kind> KINDS = List.of(Update.Kind.PUT, Update.Kind.DELETE, Update.Kind.ERASE);

    private static final int KEY_OFFSET = 4;
    private static final byte[] NOTHING = {};

    /// What is kept beside a key. The entries of each kind are in the order of their ordinals.
    public enum Shelf {
        VERSIONS('v'),
        ERASED('e'),
        STAMPS('s');

        private final byte tag;

        Shelf(char tag) {
            this.tag = (byte) tag;
        }
    }

    /// What is known of the last write of each site.
    public enum Register {
        SETTLED('n'),
        KEPT('o'),
        KEPT_VALUE('p');

        private final char tag;

        Register(char tag) {
            this.tag = tag;
        }
    }

    /// Returns the key of an epoch whose predecessor ends with a revision.
    public static Key epoch(long revision) {
        return Key.ofStored(join(EPOCHS.storedFrom(), u64(~revision)));
    }

    /// Returns the key for the epoch of a revision, if other sites had to tell it.
    public static Key learntEpoch(long revision) {
        return Key.ofStored(join(LEARNT_EPOCHS.storedFrom(), u64(~revision)));
    }

    /// Returns the key for the name of an author, if other sites had to tell it.
    public static Key learntAuthor(long number) {
        return Key.ofStored(join(Key.of(Keyspace.SITES, "A").stored(), u64(number)));
    }

    /// Returns the revision that a key of [#epoch] names.
    public static long endBefore(Key epoch) {
        return ~ByteBuffer.wrap(epoch.stored()).getLong(EPOCHS.storedFrom().length);
    }

    /// Reads the program's key out of one of these keys, and returns all keys kept for it.
    public static SiteKeys owning(Key own) {
        int length = Short.toUnsignedInt(ByteBuffer.wrap(own.stored()).getShort(2));
        return new SiteKeys(Key.of(Arrays.copyOfRange(own.stored(), KEY_OFFSET, KEY_OFFSET + length)));
    }

    public static boolean isFloor(Key own) {
        return own.isIn(Keyspace.SITES) && own.stored()[1] == 'f';
    }

    /// Returns the update that a key of the shelves stands for; empty for any other key.
    public static Optional<Update> update(Key own, String author) {
        if (!BESIDE_ANY.contains(own)) {
            return Optional.empty();
        }
        Key key = owning(own).key();
        ByteBuffer rest = ByteBuffer.wrap(own.stored()).position(KEY_OFFSET + key.size());
        if (rest.get() == Shelf.STAMPS.tag) {
            return Optional.empty();
        }
        Rank rank = rank(rest);
        return Optional.of(new Update(key, KINDS.get(rest.get()), rank, author));
    }

    /// Returns the rank that a key of [#beside(Update.Kind, Rank)] names.
    public static Rank rankOf(Key beside) {
        return update(beside, "").orElseThrow().rank();
    }

    /// Returns the ordinal that a key of [#contested] names.
    public static long ordinalOf(Key contested) {
        return ByteBuffer.wrap(contested.stored()).getLong(contested.stored().length - Long.BYTES);
    }

    public Key floor() {
        return Key.ofStored(start('f'));
    }

    public Key untidy() {
        return Key.ofStored(start('t'));
    }

    public Key dropped() {
        return Key.ofStored(start('d'));
    }

    public Key register(Register register, String site) {
        return Key.ofStored(join(start(register.tag), site.getBytes(StandardCharsets.US_ASCII)));
    }

    /// Returns the keys of a register for all sites.
    public KeyRange registers(Register register) {
        return KeyRange.ofStored(start(register.tag), join(start(register.tag), new byte[] {Byte.MAX_VALUE}));
    }

    /// Returns the site that a key of [#register] names.
    static String siteOf(Key register) {
        int offset = KEY_OFFSET + owning(register).key().size();
        return new String(register.stored(), offset, register.stored().length - offset, StandardCharsets.US_ASCII);
    }

    /// Returns the value of a floor that spares unsettled writes from an ordinal on.
    public static byte[] floorValue(Rank floor, long sparedFrom) {
        return join(bytes(floor), u64(sparedFrom));
    }

    /// Returns the value of a floor that also says up to which ordinal values were purged.
    public static byte[] floorValue(Rank floor, long sparedFrom, long purgedUpTo) {
        return join(floorValue(floor, sparedFrom), u64(purgedUpTo));
    }

    /// Returns the trim that the value of a floor stands for.
    Update trim(Value floor, String author) {
        ByteBuffer source = ByteBuffer.wrap(floor.bytes());
        Update trim = new Update(key, Update.Kind.TRIM, rank(source), author);
        trim = source.hasRemaining() ? UpdateTags.sparing(trim, source.getLong()) : trim;
        return source.hasRemaining() ? UpdateTags.purging(trim, source.getLong()) : trim;
    }

    public Key lease() {
        return Key.ofStored(start('l'));
    }

    public Key contested(long ordinal) {
        return Key.ofStored(join(start('c'), u64(ordinal)));
    }

    /// Returns the keys of [#contested] from one ordinal on, and before another.
    public KeyRange contested(long from, long to) {
        return KeyRange.ofStored(contested(from).stored(), contested(to).stored());
    }

    /// Returns the key for a put, a delete or an erase.
    public Key beside(Update.Kind kind, Rank rank) {
        Shelf shelf = kind == Update.Kind.ERASE ? Shelf.ERASED : Shelf.VERSIONS;
        return Key.ofStored(join(on(shelf, bytes(rank)), new byte[] {(byte) KINDS.indexOf(kind)}));
    }

    public Key stamp(long ordinal, long revision) {
        return Key.ofStored(join(on(Shelf.STAMPS, u64(ordinal)), u64(revision)));
    }

    /// Returns all shelves.
    public KeyRange beside() {
        return KeyRange.ofStored(start('k'), join(start('k'), new byte[] {Byte.MAX_VALUE}));
    }

    public KeyRange shelf(Shelf shelf) {
        return shelf(shelf, 0, Rank.NUMBER_MAX);
    }

    /// Returns the entries of a shelf between two ordinals, both included.
    public KeyRange shelf(Shelf shelf, long first, long last) {
        return KeyRange.ofStored(on(shelf, u64(first)), on(shelf, u64(Math.clamp(last, 0, Rank.NUMBER_MAX) + 1)));
    }

    /// Returns the entries of a shelf that are certainly below a rank.
    public KeyRange below(Shelf shelf, Rank rank) {
        return KeyRange.ofStored(
                on(shelf, NOTHING), on(shelf, shelf == Shelf.STAMPS ? u64(rank.ordinal()) : bytes(rank)));
    }

    private byte[] on(Shelf shelf, byte[] rest) {
        return join(join(start('k'), new byte[] {shelf.tag}), rest);
    }

    private byte[] start(char kind) {
        return ByteBuffer.allocate(KEY_OFFSET + key.size())
                .put(Keyspace.SITES.id())
                .put((byte) kind)
                .putShort((short) key.size())
                .put(key.stored(), 1, key.size())
                .array();
    }

    /// Returns bytes that are in the order of the ranks.
    public static byte[] bytes(Rank rank) {
        byte[] site = rank.site().getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(3 * Long.BYTES + site.length + 1)
                .putLong(rank.ordinal())
                .putLong(rank.stampMs())
                .put(site)
                .put((byte) 0)
                .putLong(rank.epoch())
                .array();
    }

    static Rank rank(ByteBuffer source) {
        long ordinal = source.getLong();
        long stamp = source.getLong();
        StringBuilder site = new StringBuilder();
        for (byte next = source.get(); next != 0; next = source.get()) {
            site.append((char) next);
        }
        return new Rank(ordinal, stamp, site.toString(), source.getLong());
    }

    public static byte[] u64(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static byte[] join(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }

    /// Like [#mayBeSite(TableSet)], for all that has been applied.
    public static boolean mayBeSite(AppliedState state) throws IOException {
        try (TableSet set = state.hold()) {
            return mayBeSite(set);
        }
    }

    /// Whether some rows are those of a site. If damage hides this, they may be.
    public static boolean mayBeSite(TableSet rows) throws IOException {
        return UnreadableException.orIfDamaged(
                () -> rows.find(SELF.stored(), Long.MAX_VALUE).isPresent(), true);
    }
}
