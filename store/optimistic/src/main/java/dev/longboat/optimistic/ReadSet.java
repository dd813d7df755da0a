package dev.longboat.optimistic;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// What an attempt has read. Confined to the attempt's thread; once that has ended, nothing changes
/// it, and other threads may read it.
///
/// The reads still hold if each of the [#keys] has its revision, which excludes deletes, and no key
/// in the [#spans] is newer than the attempt's revision, which excludes inserts. Neither check
/// looks at deleted keys or old versions.
public final class ReadSet {
    /// The most keys and spans that a commit checks.
    static final int CHECKS_MAX = 25_000;

    private final NavigableMap<byte[], Long> keys = new TreeMap<>(Arrays::compareUnsigned);

    /// The widest span that begins at each key.
    private final NavigableMap<byte[], Span> spans = new TreeMap<>(Arrays::compareUnsigned);

    ReadSet() {}

    /// Beyond the limit nothing is kept, so an attempt that only reads may read any number of keys.
    void add(byte[] key, long revision) {
        if (keys.size() <= CHECKS_MAX) {
            keys.putIfAbsent(key, revision);
        }
    }

    void add(Span span) {
        spans.merge(span.from(), span, (old, given) -> old.contains(given) ? old : given);
    }

    /// Adds the reads of another attempt. Returns false if the two have seen different revisions of
    /// a key, so that they cannot both hold.
    boolean addAll(ReadSet other) {
        other.spans.values().forEach(this::add);
        for (Map.Entry<byte[], Long> read : other.keys.entrySet()) {
            Long known = keys.putIfAbsent(read.getKey(), read.getValue());
            if (known != null && !known.equals(read.getValue())) {
                return false;
            }
        }
        return true;
    }

    int size() {
        return keys.size() + spans.size();
    }

    long keyBytes() {
        long bytes = 0;
        for (byte[] key : keys.keySet()) {
            bytes += key.length;
        }
        for (Span span : spans.values()) {
            bytes += (long) span.from().length + span.to().length;
        }
        return bytes;
    }

    /// The revision of each key that was read; 0 for a key that did not exist.
    NavigableMap<byte[], Long> keys() {
        return Collections.unmodifiableNavigableMap(keys);
    }

    /// Returns the parts of ranges that were read, without those that lie inside another.
    List<Span> spans() {
        List<Span> widest = new ArrayList<>();
        for (Span span : spans.values()) {
            if (widest.isEmpty() || !widest.getLast().contains(span)) {
                widest.add(span);
            }
        }
        return widest;
    }

    /// Returns the conditions under which the reads still hold.
    ///
    /// @param revision that at which the spans were read
    List<Condition> conditions(long revision) {
        List<Condition> unchanged = new ArrayList<>();
        keys.forEach(
                (key, seen) -> unchanged.add(Condition.on(Key.ofStored(key)).revision(Condition.Is.EQUAL, seen)));
        for (Span span : spans()) {
            unchanged.add(
                    new Condition.Numeric(span.keys(), Condition.Field.REVISION, Condition.Is.LESS, revision + 1));
        }
        return unchanged;
    }

    boolean isTooLarge() {
        return keys.size() + spans().size() > CHECKS_MAX;
    }
}
