package dev.longboat.optimistic;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The maps, locks and queues of one store or client, which hands its calls on to this class. Safe
/// for concurrent use.
///
/// @param <P> as in [Backend]
public final class Structures<P> implements TypedStore {
    private static final Duration NOTICE_WAIT = Duration.ofSeconds(1);
    private static final Duration RELEASE_WAIT = Duration.ofSeconds(3);

    private final StorePort<P> port;
    private final Waiters<P> waiters;
    private final Locks<P> locks;
    private final LeaseDriver leases;
    private final Overlaps overlaps;
    private final JobClaims<P> claims;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    public Structures(StorePort<P> port) {
        this.port = port;
        this.waiters = new Waiters<>(port);
        this.leases = new LeaseDriver(port);
        this.overlaps = new Overlaps(
                port.transactor().misuse, port.transactor().lockLeases.values());
        this.locks = new Locks<>(port, waiters, leases, overlaps);
        this.claims = new JobClaims<>(port, waiters, leases);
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
        overlaps.add("map", prefix);
        return new PrefixMap<>(waiters, layout, new Selection<>(port, span, false, 0));
    }

    @Override
    public <T> JobQueue<T> queue(String name, Codec<T> jobs) {
        Objects.requireNonNull(jobs, "the codec of the jobs is null");
        String prefix = name.isEmpty() || name.endsWith("/") ? name : name + "/";
        QueueLayout layout = new QueueLayout(prefix, span(prefix).from());
        overlaps.add("queue", prefix);
        return new PrefixQueue<>(claims, layout, jobs, new SearchHints(), OptionalInt.empty(), FencedLock.TTL_DEFAULT);
    }

    @Override
    public TypedStore strict(boolean refuses) {
        port.transactor().misuse.strict(refuses);
        return this;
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

    /// Stops the workers, reports all locks and claims as lost, and then releases them. What is not
    /// released in time ends with its lease.
    ///
    /// @param mayWait whether the calling thread may wait for the holders and the store
    public void close(boolean mayWait) {
        List<LockDriver<P>> held = locks.held();
        warnOf(held);
        List<CompletableFuture<Void>> jobs = claims.close();
        leases.loseAll();
        await(jobs, mayWait ? RELEASE_WAIT : Duration.ZERO);
        await(held.stream().map(LockDriver::noticed).toList(), mayWait ? NOTICE_WAIT : Duration.ZERO);
        await(leases.revokeAll(), mayWait ? RELEASE_WAIT : Duration.ZERO);
    }

    /// This comes before the notice of the loss, which may end the program. A strict store only
    /// warns too, because a close must not fail.
    private void warnOf(List<LockDriver<P>> held) {
        Optional<String> first = held.stream().map(LockDriver::name).min(Comparator.naturalOrder());
        if (first.isPresent() && !hasWarned.getAndSet(true)) {
            System.getLogger(TypedStore.class.getPackageName())
                    .log(
                            System.Logger.Level.WARNING,
                            "a store or client is closed while it still holds the lock " + first.get()
                                    + (held.size() > 1 ? " and " + (held.size() - 1) + " more" : "")
                                    + ". That runs the actions of lost(), and releases the lock. To end without a"
                                    + " loss, close the lock first. To keep others away after the close, use"
                                    + " putIfAbsent with a time to live in place of a lock");
        }
    }

    /// Waits in spite of an interrupt, which is a holder's usual answer to a loss.
    static void await(List<CompletableFuture<Void>> steps, Duration most) {
        CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> true)
                .completeOnTimeout(false, TimeUnit.NANOSECONDS.convert(most), TimeUnit.NANOSECONDS)
                .join();
    }
}
