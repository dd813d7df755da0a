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
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// A source whose ranges and counts leave out some prefixes, at every revision. A single key is
/// read as ever, so a forgotten one is refused and never taken for absent. Confined to the main
/// thread.
record SkippingSource(KeySource whole, List<Key> skipped) implements KeySource {
    @Override
    public Stream<KeyValue> range(RangeQuery query) {
        Pairs pairs = new Pairs(whole, parts(query).iterator());
        Stream<KeyValue> all = StreamSupport.stream(pairs, false).onClose(pairs::close);
        return query.limit() == 0 ? all : all.limit(query.limit());
    }

    @Override
    public Map<KeyVersion, Instant> endsElsewhere(List<KeyVersion> versions) {
        return whole.endsElsewhere(versions);
    }

    @Override
    public Optional<Instant> leaseEnd(KeyVersion version) {
        return whole.leaseEnd(version);
    }

    @Override
    public Optional<Instant> deadline(KeyVersion version) {
        return whole.deadline(version);
    }

    @Override
    public long count(RangeQuery query) {
        return parts(query).mapToLong(whole::count).sum();
    }

    private Stream<RangeQuery> parts(RangeQuery query) {
        List<KeyRange> parts = query.selector().without(skipped);
        return (query.reverse() ? parts.reversed() : parts)
                .stream()
                        .map(part -> new RangeQuery(
                                part,
                                query.view(),
                                query.limit(),
                                query.reverse(),
                                query.keysOnly(),
                                query.valueBytesMax()));
    }

    @Override
    public List<PrefixHorizon> prefixHorizons() {
        return whole.prefixHorizons();
    }

    @Override
    public PointInTime findRevision(Instant time) {
        return whole.findRevision(time);
    }

    @Override
    public Optional<KeyValue> get(Key key, View view) {
        return whole.get(key, view);
    }

    @Override
    public List<KeyValue> getAll(List<Key> keys, View view) {
        return whole.getAll(keys, view);
    }

    @Override
    public Optional<KeyVersion> getStream(Key key, View view, OutputStream sink, Progress progress) throws IOException {
        return whole.getStream(key, view, sink, progress);
    }

    @Override
    public Optional<LogPage> log(LogQuery query) {
        return whole.log(query);
    }

    @Override
    public HistoryPage history(HistoryQuery query) {
        return whole.history(query);
    }

    @Override
    public FolderPage folder(FolderQuery query) {
        return whole.folder(query);
    }

    /// Reads one part after the other. The iterator of a `flatMap` would hold a whole part in
    /// memory.
    private static final class Pairs extends Spliterators.AbstractSpliterator<KeyValue> {
        private final KeySource source;
        private final Iterator<RangeQuery> parts;
        private Stream<KeyValue> part = Stream.empty();
        private Iterator<KeyValue> rest = Collections.emptyIterator();

        Pairs(KeySource source, Iterator<RangeQuery> parts) {
            super(Long.MAX_VALUE, ORDERED);
            this.source = source;
            this.parts = parts;
        }

        @Override
        public boolean tryAdvance(Consumer<? super KeyValue> action) {
            while (!rest.hasNext()) {
                if (!parts.hasNext()) {
                    return false;
                }
                part.close();
                part = source.range(parts.next());
                rest = part.iterator();
            }
            action.accept(rest.next());
            return true;
        }

        void close() {
            part.close();
        }
    }
}
