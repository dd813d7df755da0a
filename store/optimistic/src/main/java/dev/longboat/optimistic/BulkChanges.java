package dev.longboat.optimistic;

import static java.util.Objects.requireNonNull;

import dev.longboat.api.internal.ChangeChain;
import dev.longboat.api.internal.Sha256;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/// The calls of a map that change many keys. They read in pages, and have [SharedCommits], so none
/// makes a round trip for each key. Immutable.
record BulkChanges<K, V>(MapLayout<K, V> layout, Selection selection) {
    private static final int BATCH_KEYS_MAX = 1000;
    private static final int BATCH_BYTES_MAX = 1 << 20;

    /// Of a longer value only the digest is kept, so that many removals can wait for one commit.
    private static final int KEPT_BYTES_MAX = 4096;

    private MapSlot<K, V> slot(Attempt attempt, byte[] key) {
        return new MapSlot<>(layout, selection, attempt, key);
    }

    void putAll(Map<? extends K, ? extends V> entries) {
        selection.port().transactor().changes().asOne(chain -> putAll(entries, chain));
    }

    private void putAll(Map<? extends K, ? extends V> entries, ChangeChain chain) {
        List<Write> batch = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<? extends K, ? extends V> entry : entries.entrySet()) {
            Write.Put put = MapSlot.put(layout, selection, entry.getKey(), entry.getValue(), 0);
            long putBytes = (long) put.key().length + put.value().length;
            if (batch.size() == BATCH_KEYS_MAX || bytes + putBytes > BATCH_BYTES_MAX) {
                chain.open();
                selection.write(batch);
                batch.clear();
                bytes = 0;
            }
            batch.add(put);
            bytes += putBytes;
        }
        selection.write(batch);
    }

    /// A page is given up at each commit. It would lack what the callbacks have written, and grow
    /// old beside other writers.
    void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        SharedCommits.of(selection, commits -> {
            Iterator<Selection.Row> rows =
                    selection.rows(false, selection.isInTransaction() ? Long.MAX_VALUE : BATCH_KEYS_MAX);
            long flushes = commits.flushes();
            for (long used = 1; rows.hasNext(); used++) {
                Selection.Row row = rows.next();
                K key = layout.decodeKey(row.key());
                Function<Attempt, Boolean> replacing = attempt -> {
                    MapSlot<K, V> slot = slot(attempt, row.key());
                    return slot.value()
                            .flatMap(old -> slot.set(requireNonNull(function.apply(key, old), "the value is null")))
                            .isPresent();
                };
                commits.flushIfDue();
                if (commits.flushes() == flushes) {
                    commits.change(row, replacing);
                } else {
                    commits.change(replacing);
                }
                if (commits.flushes() != flushes) {
                    rows = selection.beyond(row.key()).rows(false, Math.min(2 * used, BATCH_KEYS_MAX));
                    flushes = commits.flushes();
                    used = 0;
                }
            }
        });
    }

    /// Removes a key if it still has the bytes of a row, and returns whether it has done so.
    boolean removeRow(Selection.Row seen) {
        return selection.change(removalOf(seen));
    }

    private Function<Attempt, Boolean> removalOf(Selection.Row seen) {
        byte[] key = seen.key();
        int length = seen.value().length;
        byte[] kept = shortened(seen.value());
        return attempt -> {
            MapSlot<K, V> slot = slot(attempt, key);
            return slot.setIf(
                    slot.matches(now -> now.value().length == length && Arrays.equals(kept, shortened(now.value()))),
                    null);
        };
    }

    private static byte[] shortened(byte[] value) {
        return value.length <= KEPT_BYTES_MAX ? value : Sha256.of(value);
    }

    /// Removes a key without decoding its value, and returns whether it existed.
    boolean removeKey(Object key) {
        byte[] stored = layout.encodeKey(key);
        DirectWrite direct = selection.direct(stored);
        return direct == null ? selection.changeAtOnce(removalOf(stored)) : direct.delete();
    }

    private Function<Attempt, Boolean> removalOf(byte[] key) {
        return attempt -> selection.span().contains(key) && attempt.delete(key);
    }

    /// Removes the rows that a function chooses, each only while it still has the chosen bytes.
    ///
    /// @param choice returns the row as it is after the function has run, or nothing to keep it
    boolean removeRows(Function<Selection.Row, Optional<Selection.Row>> choice) {
        return SharedCommits.of(selection, commits -> {
            for (Iterator<Selection.Row> rows = selection.rows(false, Long.MAX_VALUE); rows.hasNext(); ) {
                Selection.Row row = choice.apply(rows.next()).orElse(null);
                if (row == null) {
                    commits.flushIfDue();
                } else if (row.revision() == 0 || selection.isInTransaction()) {
                    commits.change(row, removalOf(row));
                } else {
                    commits.delete(row.key(), row.revision(), removalOf(row));
                }
            }
        });
    }

    /// Removes the keys that pass a test, whatever their values are by then.
    boolean removeKeysIf(Predicate<? super K> filter) {
        return SharedCommits.of(selection, commits -> {
            for (Iterator<Selection.Row> rows = selection.rows(true, Long.MAX_VALUE); rows.hasNext(); ) {
                byte[] key = rows.next().key();
                if (filter.test(layout.decodeKey(key))) {
                    commits.delete(key, SharedCommits.ANY_REVISION, attempt -> {
                        attempt.write(new Write.Delete(key));
                        return true;
                    });
                } else {
                    commits.flushIfDue();
                }
            }
        });
    }

    boolean removeKeys(Collection<?> keys) {
        Iterator<?> named = keys.stream().filter(Objects::nonNull).iterator();
        return SharedCommits.of(selection, commits -> {
            if (selection.isInTransaction()) {
                selection.lookUp(named, layout::encodeKey, (key, found) -> {
                    found.ifPresent(
                            pair -> commits.change(pair, removalOf(pair.key().stored())));
                    return true;
                });
            }
            while (named.hasNext()) {
                byte[] key = layout.encodeKey(named.next());
                selection.requireWritable();
                if (selection.span().contains(key)) {
                    commits.delete(key, SharedCommits.ANY_REVISION, removalOf(key));
                }
            }
        });
    }

    boolean removeEntries(Collection<?> entries) {
        Iterator<Map.Entry<?, ?>> named = entries.stream()
                .<Map.Entry<?, ?>>mapMulti((each, sink) -> {
                    if (each instanceof Map.Entry<?, ?> entry && entry.getKey() != null) {
                        selection.requireWritable();
                        sink.accept(entry);
                    }
                })
                .iterator();
        return SharedCommits.of(
                selection,
                commits -> selection.lookUp(named, entry -> layout.encodeKey(entry.getKey()), (entry, found) -> {
                    Object expected = entry.getValue();
                    found.ifPresent(pair -> {
                        byte[] key = pair.key().stored();
                        commits.change(pair, attempt -> {
                            MapSlot<K, V> slot = slot(attempt, key);
                            return slot.setIf(slot.holds(expected), null);
                        });
                    });
                    return true;
                }));
    }
}
