package dev.longboat.optimistic;

import java.lang.ref.WeakReference;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Remembers from which bytes the latest values were decoded. Safe for concurrent use.
///
/// If a class has gained a field whose default is the time or a random id, the same bytes give
/// another value each time. Only its origin then shows that a value is the stored one.
final class ValueOrigins {
    private static final int VALUES_MAX = 4096;

    private final AtomicReferenceArray<@Nullable Origin> ring = new AtomicReferenceArray<>(VALUES_MAX);
    private final AtomicInteger next = new AtomicInteger();

    private record Origin(WeakReference<Object> value, long fingerprint) {}

    void note(Object value, byte[] bytes) {
        if (mayGainFields(value)) {
            ring.set(
                    Math.floorMod(next.getAndIncrement(), VALUES_MAX),
                    new Origin(new WeakReference<>(value), fingerprint(bytes)));
        }
    }

    /// Returns the fingerprint of a value's bytes; empty if they are not known.
    OptionalLong of(@Nullable Object value) {
        if (value == null || !mayGainFields(value)) {
            return OptionalLong.empty();
        }
        int end = next.get();
        for (int age = 1; age <= VALUES_MAX; age++) {
            Origin origin = ring.get(Math.floorMod(end - age, VALUES_MAX));
            if (origin != null && origin.value().refersTo(value)) {
                return OptionalLong.of(origin.fingerprint());
            }
        }
        return OptionalLong.empty();
    }

    private static boolean mayGainFields(Object value) {
        return !(value instanceof String || value instanceof Number || value instanceof byte[]);
    }

    static long fingerprint(byte[] bytes) {
        CRC32C high = new CRC32C();
        CRC32 low = new CRC32();
        high.update(bytes);
        low.update(bytes);
        return (high.getValue() << Integer.SIZE) | low.getValue();
    }
}
