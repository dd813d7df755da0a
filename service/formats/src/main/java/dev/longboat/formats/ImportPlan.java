package dev.longboat.formats;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What an import does to each key. The caller reads the store, and shows this plan what it finds.
/// Confined to one thread.
///
/// @param <S> what the caller keeps of a stored key, for its preview
public final class ImportPlan<S> {
    /// The most keys that one revision of an import puts and deletes.
    public static final int KEYS_MAX = 10_000;

    /// The most bytes of those keys and their new values together.
    public static final int BYTES_MAX = 4 << 20;

    /// A preview lists keys in this order, so that it shows first what would be lost.
    public enum Effect {
        DELETED,
        CHANGED,
        CREATED,
        UNCHANGED
    }

    /// Why a replacement must be confirmed. An unset variable or a failed command before a pipe
    /// leads to these cases.
    public enum Danger {
        NO_FOLDER,
        NO_KEYS,

        /// The file is an export of this folder, so all its keys would move one level down.
        PREFIX_TWICE;

        /// Judges what can be told without the store.
        public static Optional<Danger> of(byte[] prefix, long keys) {
            if (prefix.length > 0 && prefix[prefix.length - 1] != '/') {
                return Optional.of(NO_FOLDER);
            }
            return keys == 0 ? Optional.of(NO_KEYS) : Optional.empty();
        }
    }

    /// A key, the value that the file has for it, and what the store has.
    public record Step<S>(byte[] key, Optional<byte[]> value, Optional<S> stored, Effect effect) {}

    private final Map<ByteBuffer, Step<S>> steps = new LinkedHashMap<>();
    private final Map<ByteBuffer, Long> expiries = new HashMap<>();
    private long writtenKeys;
    private long writtenBytes;
    private long leased;

    /// Adds a pair of the file with its expiry. It counts as new until [#compare] has seen its key.
    public void add(Pair pair) {
        put(new Step<>(pair.key(), Optional.of(pair.value()), Optional.empty(), Effect.CREATED));
        if (pair.expiresMillis() != Pair.PERMANENT) {
            expiries.put(ByteBuffer.wrap(pair.key()), pair.expiresMillis());
        }
    }

    /// Returns the time to live with which a key of the file is put now; 0 for none.
    public long ttlMillis(byte[] key, long nowMillis) {
        return Pair.ttlMillis(expiries.getOrDefault(ByteBuffer.wrap(key), Pair.PERMANENT), nowMillis);
    }

    /// Whether the file has a key.
    public boolean has(byte[] key) {
        return wanted(key).isPresent();
    }

    /// Takes note of a stored key, which is deleted if the file lacks it. One that would lose its
    /// lease or get an expiry counts as changed.
    ///
    /// @param value is asked only if the file has a value of the same length
    public void compare(byte[] key, long valueBytes, boolean hasLease, Supplier<byte[]> value, S stored) {
        Optional<byte[]> wanted = wanted(key);
        boolean staysPermanent = !hasLease && !expiries.containsKey(ByteBuffer.wrap(key));
        boolean isSame = staysPermanent
                && wanted.filter(bytes -> bytes.length == valueBytes && Arrays.equals(bytes, value.get()))
                        .isPresent();
        Effect effect = wanted.isEmpty() ? Effect.DELETED : isSame ? Effect.UNCHANGED : Effect.CHANGED;
        put(new Step<>(key, wanted, Optional.of(stored), effect));
        leased += hasLease ? 1 : 0;
    }

    private Optional<byte[]> wanted(byte[] key) {
        return Optional.ofNullable(steps.get(ByteBuffer.wrap(key))).flatMap(Step::value);
    }

    private void put(Step<S> step) {
        tally(step, 1);
        Optional.ofNullable(steps.put(ByteBuffer.wrap(step.key()), step)).ifPresent(earlier -> tally(earlier, -1));
    }

    private void tally(Step<S> step, long sign) {
        if (step.effect() != Effect.UNCHANGED) {
            writtenKeys += sign;
            writtenBytes += sign
                    * (step.key().length
                            + step.value().map(bytes -> bytes.length).orElse(0));
        }
    }

    /// Whether all keys of a file, each with the prefix before it, begin with that prefix twice.
    public static boolean isPrefixDoubled(byte[] prefix, Stream<byte[]> keys) {
        int length = prefix.length;
        return length > 0
                && keys.allMatch(
                        key -> key.length >= 2 * length && Arrays.equals(key, length, 2 * length, prefix, 0, length));
    }

    /// Judges a replacement whose folder has been compared. A doubled prefix may be meant, so it is
    /// a danger only if a stored key that the file names would be deleted.
    public Optional<Danger> danger(byte[] prefix) {
        List<byte[]> keys = steps.values().stream()
                .filter(step -> step.value().isPresent())
                .map(Step::key)
                .toList();
        boolean movesKeys = isPrefixDoubled(prefix, keys.stream())
                && keys.stream()
                        .map(key -> steps.get(ByteBuffer.wrap(key, prefix.length, key.length - prefix.length)))
                        .anyMatch(named -> named != null && named.effect() == Effect.DELETED);
        return movesKeys ? Optional.of(Danger.PREFIX_TWICE) : Danger.of(prefix, keys.size());
    }

    /// Whether the puts and deletes so far fit into one revision.
    public boolean fitsOneRevision() {
        return writtenKeys <= KEYS_MAX && writtenBytes <= BYTES_MAX;
    }

    /// Returns the steps in the order of their effects, and else in that of their arrival.
    public List<Step<S>> steps() {
        return steps.values().stream()
                .sorted(Comparator.comparing(Step::effect))
                .toList();
    }

    public long count(Effect effect) {
        return steps.values().stream().filter(step -> step.effect() == effect).count();
    }

    /// Returns how many keys lose their lease, or are deleted with one.
    public long leased() {
        return leased;
    }
}
