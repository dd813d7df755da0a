package dev.longboat.mesh;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// A hash of the updates that a site holds of a range of keys, by which anti-entropy finds the
/// ranges that differ. Equal updates give the same digest in any order. Values are not read,
/// because a rank stands for its value. Immutable.
record RangeDigest(KeyRange keys, long count, long hash) {
    private static final long ODD = 0x9e37_79b9_7f4a_7c15L;

    /// Cuts the beginning of a range into pieces, and returns their digests.
    ///
    /// @param updatesEach a piece ends with the key at which it has so many updates
    static List<RangeDigest> cut(SiteStore site, Outflow outflow, KeyRange range, int updatesEach, int piecesMax) {
        List<RangeDigest> digests = new ArrayList<>();
        RangeDigest piece = new RangeDigest(range, 0, 0);
        byte[] last = range.storedFrom();
        long keyBytes = 0;
        try (Outflow.Scan scan = outflow.scan(site, range)) {
            for (Optional<Held> next = scan.next(); next.isPresent(); next = scan.next()) {
                byte[] key = next.get().update().key().stored();
                if (piece.count >= updatesEach && !Arrays.equals(key, last)) {
                    digests.add(
                            new RangeDigest(KeyRange.ofStored(piece.keys.storedFrom(), key), piece.count, piece.hash));
                    keyBytes += key.length;
                    if (digests.size() == piecesMax || keyBytes > Key.BYTES_MAX) {
                        return digests;
                    }
                    piece = new RangeDigest(KeyRange.ofStored(key, range.storedTo()), 0, 0);
                }
                piece = piece.with(next.get().update());
                last = key;
            }
        }
        digests.add(piece);
        return digests;
    }

    /// Whether a site holds the same updates of these keys.
    boolean isTrueOf(SiteStore site, Outflow outflow) {
        RangeDigest own = new RangeDigest(keys, 0, 0);
        try (Outflow.Scan scan = outflow.scan(site, keys)) {
            for (Optional<Held> next = scan.next(); next.isPresent() && own.count <= count; next = scan.next()) {
                own = own.with(next.get().update());
            }
        }
        return equals(own);
    }

    private RangeDigest with(Update update) {
        Rank rank = update.rank();
        long mixed = update.kind().name().hashCode();
        for (byte each : update.key().stored()) {
            mixed = mix(mixed, each);
        }
        mixed = mix(
                mix(mix(mix(mixed, rank.ordinal()), rank.stampMs()), rank.site().hashCode()), rank.epoch());
        return new RangeDigest(keys, count + 1, (hash + mixed) & Rank.NUMBER_MAX);
    }

    private static long mix(long state, long number) {
        long product = (state + number + 1) * ODD;
        return product ^ (product >>> 29);
    }
}
