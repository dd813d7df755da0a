package dev.longboat.api;

import java.time.Duration;
import java.util.Iterator;

/// Reports every change of some keys, once and in order. Close it, as you would a file. Confined to
/// one thread at a time, but any thread may close it.
///
/// ```java
/// try (Watch watch = store.watch(WatchQuery.prefix("config/"))) {
///     watch.forEachRemaining(batch -> batch.events().forEach(System.out::println));
/// }
/// ```
///
/// If the store has forgotten a change that is still to be reported, or has been replaced, the
/// watch fails with the kind [StoreException.Kind#FORGOTTEN]. Read the keys again then, and watch
/// from that revision on. An interrupt ends a wait with an exception, and leaves the thread
/// interrupted.
public interface Watch extends Iterator<WatchBatch>, AutoCloseable {
    /// Waits for the next batch, which may have no events. Returns false once the watch is closed.
    @Override
    boolean hasNext();

    /// Waits for the next events. If the time runs out first, it returns a batch without events.
    ///
    /// @throws StoreException of the kind [StoreException.Kind#CLOSED] once the watch is closed
    WatchBatch next(Duration timeout);

    /// Returns the revision up to which every change has been returned.
    long revision();

    /// Returns a text that names [#revision] and the store. Save it to go on later, with
    /// [WatchQuery#after]. It is empty until a server of release 2.0 or later has answered.
    String position();

    @Override
    void close();
}
