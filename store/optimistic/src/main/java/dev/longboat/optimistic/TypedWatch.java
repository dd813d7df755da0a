package dev.longboat.optimistic;

import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.concurrent.MapWatch;
import dev.longboat.concurrent.StoreMap;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decodes the events of a [Watch]. Confined to one thread at a time, but any thread may close it.
final class TypedWatch<K, V> implements MapWatch<K, V> {
    private final Watch watch;
    private final MapLayout<K, V> layout;

    /// A batch stays here until it is decoded, so that a failure loses no event.
    private @Nullable WatchBatch undecoded;

    private long revision;
    private String position;
    private volatile boolean isClosed;

    TypedWatch(Watch watch, MapLayout<K, V> layout) {
        this.watch = watch;
        this.layout = layout;
        this.revision = watch.revision();
        this.position = watch.position();
    }

    @Override
    public List<StoreMap.Event<K, V>> next(Duration timeout) {
        if (undecoded == null || isClosed) {
            undecoded = watch.next(timeout);
        }
        List<StoreMap.Event<K, V>> events =
                undecoded.events().stream().map(layout::event).toList();
        undecoded = null;
        revision = watch.revision();
        position = watch.position();
        return events;
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public String position() {
        return position;
    }

    @Override
    public void close() {
        isClosed = true;
        watch.close();
    }
}
