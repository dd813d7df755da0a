package dev.longboat.concurrent;

import java.time.Duration;
import java.util.List;

/// Reports every change of a [StoreMap], once and in order. It fails as a watch of the store
/// does, and must be closed. Confined to one thread at a time, but any thread may close it.
public interface MapWatch<K, V> extends AutoCloseable {
    /// Waits for all events of the next revisions. The list is empty if the time runs out first.
    ///
    /// @throws UndecodableEntryException if a codec refuses an event; so does every later call
    List<StoreMap.Event<K, V>> next(Duration timeout);

    /// Returns the revision up to which every change has been returned.
    long revision();

    /// Returns a text that names [#revision] and the store, for [StoreMap#watch(String)].
    String position();

    @Override
    void close();
}
