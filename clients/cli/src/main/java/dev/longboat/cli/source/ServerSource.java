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
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Progress;
import dev.longboat.client.SurveyCalls.FolderPage;
import dev.longboat.client.SurveyCalls.FolderQuery;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import io.grpc.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/// The keys of a running server. Safe for concurrent use.
public record ServerSource(LongboatClient client) implements KeySource {
    private static final int NEIGHBOUR_BYTES_MAX = 16 << 10;

    @Override
    public List<PrefixHorizon> prefixHorizons() {
        return client.survey().prefixHorizons();
    }

    @Override
    public Map<KeyVersion, Instant> endsElsewhere(List<KeyVersion> versions) {
        return client.sites().endsElsewhere(versions);
    }

    @Override
    public Optional<Instant> leaseEnd(KeyVersion version) {
        Instant asked = Instant.now();
        return client.lease(version.lease())
                .filter(it -> it.lease().holds(version))
                .map(it -> asked.plus(it.remaining()));
    }

    @Override
    public PointInTime findRevision(Instant time) {
        return client.findRevision(time);
    }

    @Override
    public Stream<KeyValue> range(RangeQuery query) {
        return client.range(query).stream();
    }

    @Override
    public long count(RangeQuery query) {
        return client.count(query);
    }

    /// Reads the keys of a query, which should be few, and returns the revision of that read.
    public long revisionOf(RangeQuery query) {
        try (RangeCursor keys = client.range(query.withoutValues())) {
            keys.forEachRemaining(_ -> {});
            return keys.revision();
        }
    }

    /// Also loads a value that is too long for one answer.
    @Override
    public Optional<KeyValue> get(Key key, View view) {
        return client.get(key, view)
                .map(pair -> pair.value().isLoaded()
                        ? pair
                        : new KeyValue(pair.version(), Value.wrap(pair.value().bytes())));
    }

    /// The keys are often neighbours, so one short range has most of them. It leaves out long
    /// values.
    @Override
    public List<KeyValue> getAll(List<Key> keys, View view) {
        NavigableSet<Key> rest = new TreeSet<>(keys);
        if (rest.size() < 2) {
            return getEach(rest, view);
        }
        int limit = 2 * rest.size();
        List<KeyValue> span;
        try (Stream<KeyValue> pairs = range(
                RangeQuery.of(KeyRange.between(rest.first().bytes(), rest.last().bytes()))
                        .in(view)
                        .limit(limit)
                        .valueBytesMax(NEIGHBOUR_BYTES_MAX))) {
            span = pairs.toList();
        } catch (LongboatException.InvalidRequest _) {
            return getEach(rest, view); // A forgotten prefix may lie between the keys.
        }
        Set<Key> unread = span.size() < limit
                ? Set.of(rest.last())
                : rest.tailSet(span.getLast().key(), false);
        return Stream.concat(span.stream().filter(it -> rest.contains(it.key())), getEach(unread, view).stream())
                .toList();
    }

    /// Asks for all keys before it waits for the first.
    public List<KeyValue> getEach(Collection<Key> keys, View view) {
        var reads = keys.stream().map(key -> client.async().get(key, view)).toList();
        try {
            return reads.stream().flatMap(read -> read.join().stream()).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    @Override
    public Optional<KeyVersion> getStream(Key key, View view, OutputStream sink, Progress progress) throws IOException {
        return client.getStream(key, view, sink, progress);
    }

    @Override
    public FolderPage folder(FolderQuery query) {
        return client.survey().folder(query);
    }

    @Override
    public Optional<JobQueue<byte[]>> queue(String name) {
        return Optional.of(client.queue(name, Codec.BYTES));
    }

    @Override
    public Optional<LogPage> log(LogQuery query) {
        try {
            return Optional.of(client.log(query));
        } catch (LongboatException e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public HistoryPage history(HistoryQuery query) {
        return client.history(query);
    }
}
