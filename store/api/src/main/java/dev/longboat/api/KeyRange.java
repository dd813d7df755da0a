package dev.longboat.api;

import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The keys from `from` (inclusive) to `to` (exclusive), in unsigned byte order. A range whose `to`
/// is not above its `from` holds no key. Immutable.
///
/// An empty prefix or `from` often comes from a variable that is not set. Such a range can be read
/// and watched, but whatever would delete, trim or revert its keys refuses it. To mean every key,
/// use [#all()], and for every key before one, `all().before(key)`.
///
/// An end or a prefix is cut off one byte beyond the length of the longest key. The range holds the
/// same keys then, because no comparison with a key gets further.
@SuppressWarnings("exports") // The hidden members name internal types.
public final class KeyRange {
    private static final byte[] NOTHING = {};

    /// Both ends have the form in which a store holds keys; see [Key#stored()].
    private final byte[] from;

    private final byte[] to;

    /// Whether the range begins at the first key only because a prefix or `from` was empty.
    private final boolean isBlank;

    private KeyRange(byte[] from, byte[] to) {
        this(from, to, false);
    }

    private KeyRange(byte[] from, byte[] to, boolean isBlank) {
        this.from = from;
        this.to = to;
        this.isBlank = isBlank;
    }

    /// Returns the range with these ends, in the form in which a store holds keys. The arrays are
    /// not copied or checked, and must not be changed any more.
    ///
    /// @hidden
    public static KeyRange ofStored(byte[] from, byte[] to) {
        return new KeyRange(from, to);
    }

    /// Returns the range of all keys.
    public static KeyRange all() {
        return prefix(Keyspace.DATA, NOTHING, false);
    }

    /// Returns the range that holds only this key.
    public static KeyRange only(Key key) {
        return new KeyRange(key.stored(), successor(key.stored()));
    }

    /// Returns the range of the keys that begin with these bytes, or of all keys when there are no
    /// bytes.
    public static KeyRange prefix(byte[] prefix) {
        return prefix(Keyspace.DATA, prefix, prefix.length == 0);
    }

    /// Returns the range of the keys that begin with this text in UTF-8, or of all keys when it is
    /// empty.
    public static KeyRange prefix(String prefix) {
        return prefix(Utf8.encode(prefix));
    }

    /// Returns the range of the keys of a keyspace that begin with this text in UTF-8, or of all of
    /// its keys when the text is empty.
    ///
    /// @hidden
    public static KeyRange prefix(Keyspace space, String prefix) {
        return prefix(space, Utf8.encode(prefix), false);
    }

    private static KeyRange prefix(Keyspace space, byte[] prefix, boolean isBlank) {
        byte[] from = place(space.id(), prefix);
        return new KeyRange(from, endOfPrefix(from), isBlank);
    }

    /// Returns the range of the keys at or after `from` and before `to`, both in UTF-8. An empty
    /// `from` stands for the first key.
    ///
    /// @throws IllegalArgumentException when `to` is empty, which could mean no keys or no end
    public static KeyRange between(String from, String to) {
        return between(Utf8.encode(from), Utf8.encode(to));
    }

    /// Returns the range of the keys at or after `from` and before `to`. An empty `from` stands for
    /// the first key.
    ///
    /// @throws IllegalArgumentException when `to` is empty, which could mean no keys or no end
    public static KeyRange between(byte[] from, byte[] to) {
        if (to.length == 0) {
            throw new IllegalArgumentException(
                    "the end of the range is empty; for one without an end, use KeyRange.from");
        }
        byte space = Keyspace.DATA.id();
        return new KeyRange(place(space, from), place(space, to), from.length == 0);
    }

    /// Returns the range of the keys at or after `from`, or of all keys when it is empty.
    public static KeyRange from(byte[] from) {
        return new KeyRange(place(Keyspace.DATA.id(), from), all().to, from.length == 0);
    }

    /// Like [#from(byte\[\])], for a text in UTF-8.
    public static KeyRange from(String from) {
        return from(Utf8.encode(from));
    }

    /// Returns the same keys for a caller who has said, in its own way, that it means them.
    ///
    /// @hidden
    public KeyRange confirmed() {
        return isBlank ? new KeyRange(from, to) : this;
    }

    /// Refuses to change the keys of a range that was made from an empty prefix or `from`.
    ///
    /// @hidden
    public void requireNamed() {
        if (isBlank) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.SELECTOR_MISSING,
                    "the prefix or the first key of the range is empty, so nothing was changed; if you mean it, use "
                            + (end().isEmpty() ? "KeyRange.all()" : "KeyRange.all().before(key)"));
        }
    }

    /// Returns the part of the range before `key`, which must be in the range.
    public KeyRange before(Key key) {
        return new KeyRange(from, key.stored(), isBlank);
    }

    /// Returns the part of the range after `key`, which must be in the range.
    public KeyRange after(Key key) {
        return new KeyRange(successor(key.stored()), to);
    }

    /// Returns the part of the range that is not before these bytes.
    public KeyRange startingAt(byte[] first) {
        byte[] stored = place(from[0], first);
        return Arrays.compareUnsigned(stored, from) <= 0 ? this : new KeyRange(stored, to);
    }

    /// Returns the parts of the range that lie under none of these prefixes, in order.
    public List<KeyRange> without(List<Key> prefixes) {
        List<KeyRange> parts = new ArrayList<>();
        KeyRange rest = this;
        for (Key prefix : prefixes.stream().sorted().toList()) {
            KeyRange under = new KeyRange(prefix.stored(), endOfPrefix(prefix.stored()));
            if (rest.overlaps(under)) {
                parts.add(new KeyRange(rest.from, under.from, rest.isBlank));
                rest = new KeyRange(under.to, to);
            }
        }
        parts.add(rest);
        return parts.stream().filter(part -> !part.isEmpty()).toList();
    }

    /// Returns the bytes at which the range begins. There are none when it begins with the first
    /// key.
    public byte[] first() {
        return Arrays.copyOfRange(from, 1, from.length);
    }

    /// Returns the bytes before which the range ends; empty when it goes on to the last key.
    public Optional<byte[]> end() {
        return to[0] == from[0] ? Optional.of(Arrays.copyOfRange(to, 1, to.length)) : Optional.empty();
    }

    /// The place at which the range begins among the keys that a store holds; see [Key#stored()].
    /// This is the range's own array, which must not be changed.
    ///
    /// @hidden
    public byte[] storedFrom() {
        return from;
    }

    /// The place before which the range ends among the keys that a store holds. This is the range's
    /// own array, which must not be changed.
    ///
    /// @hidden
    public byte[] storedTo() {
        return to;
    }

    /// About how many bytes of heap the two ends of the range take.
    ///
    /// @hidden
    public long heapBytes() {
        return (long) from.length + to.length;
    }

    /// Whether the range holds this key.
    public boolean contains(Key key) {
        return Arrays.compareUnsigned(key.stored(), from) >= 0 && Arrays.compareUnsigned(key.stored(), to) < 0;
    }

    /// Whether every key of another range lies in this one.
    public boolean contains(KeyRange other) {
        return other.isEmpty()
                || (Arrays.compareUnsigned(from, other.from) <= 0 && Arrays.compareUnsigned(other.to, to) <= 0);
    }

    /// Whether some key lies in both ranges.
    public boolean overlaps(KeyRange other) {
        return Arrays.compareUnsigned(other.from, to) < 0
                && Arrays.compareUnsigned(from, other.to) < 0
                && !isEmpty()
                && !other.isEmpty();
    }

    /// Whether no key can lie in the range.
    public boolean isEmpty() {
        return Arrays.compareUnsigned(from, to) >= 0;
    }

    /// Whether the range holds exactly the keys that begin with [#first()].
    public boolean isPrefix() {
        return Arrays.equals(to, endOfPrefix(from));
    }

    /// Returns the only key that the range can hold, or nothing when it can hold several or none.
    public Optional<Key> single() {
        return from.length > 1 && to.length == from.length + 1 && Arrays.equals(successor(from), to)
                ? Optional.of(Key.ofStored(from))
                : Optional.empty();
    }

    /// Returns an end in the form in which a store holds keys.
    private static byte[] place(byte space, byte[] end) {
        return Key.stored(space, end.length > Key.BYTES_MAX + 1 ? Arrays.copyOf(end, Key.BYTES_MAX + 1) : end);
    }

    private static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /// Returns the first place behind everything that begins with these bytes. There always is one,
    /// because the byte of a keyspace can be increased.
    private static byte[] endOfPrefix(byte[] prefix) {
        int length = prefix.length;
        while (prefix[length - 1] == (byte) 0xff) {
            length--;
        }
        byte[] end = Arrays.copyOf(prefix, length);
        end[length - 1]++;
        return end;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyRange that && Arrays.equals(from, that.from) && Arrays.equals(to, that.to);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(from) + Arrays.hashCode(to);
    }

    @Override
    public String toString() {
        return "[" + text(from) + ", " + text(to) + ")";
    }

    private static String text(byte[] place) {
        return new String(place, 1, place.length - 1, StandardCharsets.UTF_8);
    }
}
