package dev.longboat.cli.source;

import dev.longboat.client.FolderPage;
import dev.longboat.client.HistoryPage;
import dev.longboat.client.HistoryQuery;
import dev.longboat.client.Key;
import dev.longboat.client.KeyRange;
import dev.longboat.client.KeyValue;
import dev.longboat.client.KeyVersion;
import dev.longboat.client.PrefixHorizon;
import dev.longboat.client.Progress;
import dev.longboat.client.RangeQuery;
import dev.longboat.client.View;
import dev.longboat.concurrent.JobQueue;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Keys and their past. Each method reads like the client's method of the same name. Confined to
/// the main thread.
public interface KeySource {
    long revisionAt(Instant time);

    /// Returns the pairs while they are read. The stream must be closed.
    Stream<KeyValue> range(RangeQuery query);

    long count(RangeQuery query);

    Optional<KeyValue> get(Key key, View view);

    /// Returns those of a few keys that exist. Long values may be left out.
    default List<KeyValue> getAll(List<Key> keys, View view) {
        return keys.stream().flatMap(key -> get(key, view).stream()).toList();
    }

    Optional<KeyVersion> getStream(Key key, View view, OutputStream sink, Progress progress) throws IOException;

    HistoryPage history(HistoryQuery query);

    /// Returns the first page of a folder, without deleted keys.
    FolderPage folder(Key prefix, long revision, int limit, List<PrefixHorizon> skipped);

    default List<PrefixHorizon> prefixHorizons() {
        return List.of();
    }

    default List<PrefixHorizon> forgottenAt(KeyRange keys, long revision) {
        return revision == 0
                ? List.of()
                : prefixHorizons().stream()
                        .filter(it -> it.hasForgotten(keys, revision))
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

    /// Returns the SHA-256 of a value of any length.
    default byte[] digest(Key key, View view) throws IOException {
        try (DigestOutputStream sink =
                new DigestOutputStream(OutputStream.nullOutputStream(), MessageDigest.getInstance("SHA-256"))) {
            var _ = getStream(key, view, sink, Progress.SILENT);
            return sink.getMessageDigest().digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
