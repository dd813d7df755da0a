package dev.longboat.optimistic;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// The maps, locks and queues of one store or client, which hands its calls on to this class. Safe
/// for concurrent use.
///
/// @param <P> as in [Backend]
public final class Structures<P> implements TypedStore {
    private final StorePort<P> port;
    private final Waiters<P> waiters;
    private final Locks<P> locks;

    public Structures(StorePort<P> port) {
        this.port = port;
        this.waiters = new Waiters<>(port);
        this.locks = new Locks<>(port, waiters);
    }

    @Override
    public <K, V> StoreMap<K, V> map(String prefix, Codec<K> keys, Codec<V> values) {
        Span span = span(prefix);
        if (Character.isLetterOrDigit(prefix.codePointBefore(prefix.length()))) {
            throw new IllegalArgumentException("the map " + prefix
                    + " would also have, and clear, all longer names that begin so: end it with a separator, as in "
                    + prefix + "/");
        }
        MapLayout<K, V> layout = new MapLayout<>(prefix, span.from(), keys, values);
        return new PrefixMap<>(waiters, layout, new Selection<>(port, span, false, 0));
    }

    /// Deletes the first key of a prefix as soon as there is one, and returns it.
    public Optional<P> takeFirst(String prefix, Duration timeout) throws InterruptedException {
        return waiters.take(span(prefix), false, timeout, (backend, pair) -> pair);
    }

    private Span span(String prefix) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("an empty prefix has every key of the store; give one such as job/");
        }
        return port.prefix(Codec.TEXT.encode(prefix));
    }

    @Override
    public <T> T atomically(Supplier<T> function) {
        return port.transact(attempt -> function.get());
    }

    @Override
    public FencedLock lock(String name) throws InterruptedException {
        return locks.lock(name);
    }

    @Override
    public Optional<FencedLock> tryLock(byte[] name, Duration timeout, Duration ttl) throws InterruptedException {
        return locks.tryLock(name, timeout, ttl);
    }
}
