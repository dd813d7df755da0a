package dev.longboat.cli.source;

import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.PointInTime;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.client.Progress;
import dev.longboat.client.SurveyCalls.FolderPage;
import dev.longboat.client.SurveyCalls.FolderQuery;
import dev.longboat.concurrent.JobQueue;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Keys and their past. Each method reads like the client's method of the same name, so a value
/// is loaded unless the query leaves it out. Confined to the main thread.
public interface KeySource {
    PointInTime findRevision(Instant time);

    /// Returns the pairs while they are read. The stream must be closed.
    Stream<KeyValue> range(RangeQuery query);

    long count(RangeQuery query);

    /// Returns whether a view has a key in a range that meets a condition, which gets no value.
    default boolean hasAny(KeyRange keys, View view, Predicate<KeyValue> condition) {
        try (Stream<KeyValue> pairs = range(RangeQuery.of(keys).in(view).withoutValues())) {
            return pairs.anyMatch(condition);
        }
    }

    Optional<KeyValue> get(Key key, View view);

    /// Returns those of a few keys that exist. Long values may be left out.
    default List<KeyValue> getAll(List<Key> keys, View view) {
        return keys.stream().flatMap(key -> get(key, view).stream()).toList();
    }

    Optional<KeyVersion> getStream(Key key, View view, OutputStream sink, Progress progress) throws IOException;

    HistoryPage history(HistoryQuery query);

    /// Returns when leases of other sites end those of up to 1,000 versions that have one.
    default Map<KeyVersion, Instant> endsElsewhere(List<KeyVersion> versions) {
        return Map.of();
    }

    /// Returns a page of changes; empty if the source records none, as a server of 1.5.0 does not.
    default Optional<LogPage> log(LogQuery query) {
        return Optional.empty();
    }

    /// Returns when the lease of a version ends unless it is renewed; empty if it has ended, or if
    /// the source does not know that.
    default Optional<Instant> leaseEnd(KeyVersion version) {
        return Optional.empty();
    }

    /// Returns the deadline of a version that was put with a time to live; empty for a key of a
    /// granted lease, or if the source does not know that.
    default Optional<Instant> deadline(KeyVersion version) {
        return Optional.empty();
    }

    /// Returns the first page of a folder, without deleted keys.
    FolderPage folder(FolderQuery query);

    default List<PrefixHorizon> prefixHorizons() {
        return List.of();
    }

    default List<PrefixHorizon> forgottenAt(KeyRange keys, long revision) {
        return revision == 0
                ? List.of()
                : prefixHorizons().stream()
                        .filter(it -> revision < it.oldestRevision() && keys.overlaps(it.keys()))
                        .toList();
    }

    /// Returns the parts of a range whose history reaches back to a revision.
    default List<KeyRange> keptAt(KeyRange keys, long revision) {
        return keys.without(prefixes(forgottenAt(keys, revision)));
    }

    /// Returns this source with ranges and counts that leave out some prefixes.
    default KeySource without(List<PrefixHorizon> skipped) {
        return skipped.isEmpty() ? this : new SkippingSource(this, prefixes(skipped));
    }

    static List<Key> prefixes(List<PrefixHorizon> retentions) {
        return retentions.stream().map(PrefixHorizon::prefix).toList();
    }

    /// Returns a queue whose jobs are not decoded; empty for a snapshot of etcd, which has none.
    default Optional<JobQueue<byte[]>> queue(String name) {
        return Optional.empty();
    }
}
