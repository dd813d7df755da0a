package dev.longboat.optimistic;

import dev.longboat.api.KeptLease;
import dev.longboat.api.KeyValue;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.Transacted;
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
import java.util.function.Function;

/// The maps, locks and queues of one store or client, which hands its calls on to this class. Safe
/// for concurrent use.
public final class Structures {
    private static final Duration NOTICE_WAIT = Duration.ofSeconds(1);
    private static final Duration RELEASE_WAIT = Duration.ofSeconds(3);

    final StorePort port;
    final Locks locks;
    private final Transactor transactor;
    private final Waiters waiters;
    private final LeaseDriver leases;
    private final JobClaims claims;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    public Structures(StorePort port) {
        this.port = port;
        this.transactor = port.transactor();
        this.waiters = new Waiters(port);
        this.leases = new LeaseDriver(port);
        this.locks = new Locks(port, waiters, leases);
        this.claims = new JobClaims(port, waiters, leases);
    }

    public Transactor transactor() {
        return transactor;
    }

    <K, V> StoreMap<K, V> map(String prefix, Codec<K> keys, Codec<V> values) {
        Span span = span(prefix);
        if (Character.isLetterOrDigit(prefix.codePointBefore(prefix.length()))) {
            throw new IllegalArgumentException("the map " + prefix
                    + " would also have, and clear, all longer names that begin so: end it with a separator, as in "
                    + prefix + "/");
        }
        MapLayout<K, V> layout = new MapLayout<>(prefix, span.from(), keys, values);
        transactor.overlaps.add("map", prefix);
        return new PrefixMap<>(waiters, layout, new Selection(port, span));
    }

    <T> JobQueue<T> queue(String name, Codec<T> jobs) {
        Objects.requireNonNull(jobs, "the codec of the jobs is null");
        String prefix = name.isEmpty() || name.endsWith("/") ? name : name + "/";
        QueueLayout layout = new QueueLayout(prefix, span(prefix).from());
        transactor.overlaps.add("queue", prefix);
        return new PrefixQueue<>(claims, layout, jobs, new SearchHints(), OptionalInt.empty(), FencedLock.TTL_DEFAULT);
    }

    /// Deletes the first key of a prefix as soon as there is one, and returns it.
    Optional<KeyValue> takeFirst(String prefix, Duration timeout) throws InterruptedException {
        return waiters.take(span(prefix), false, timeout, JoinedCalls::loaded);
    }

    private static Span span(String prefix) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("an empty prefix has every key of the store; give one such as job/");
        }
        return Span.prefix(Codec.TEXT.encode(prefix));
    }

    /// Runs a function in the transaction of the calling thread, or else in a new one.
    <T> Transacted<T> transact(Function<Attempt, T> function) {
        Attempt current = transactor.current();
        return current == null ? transactor.run(port, true, function) : Transacted.pending(current.nested(function));
    }

    /// Returns a lease of [StorePort#keepLease] that ends with the store's close, as a lock does.
    public KeptLease keepLease(Duration ttl) {
        transactor.refuseInTransaction("the grant of a lease");
        return leases.grant(ttl);
    }

    /// Stops the workers, reports all locks and claims as lost, and then releases them. What is not
    /// released in time ends with its lease.
    ///
    /// @param mayWait whether the calling thread may wait for the holders and the store
    public void close(boolean mayWait) {
        waiters.close();
        List<LockDriver> held = locks.held.all();
        locks.held.close();
        warnOf(held);
        List<CompletableFuture<Void>> jobs = claims.close();
        leases.loseAll();
        await(jobs, mayWait ? RELEASE_WAIT : Duration.ZERO);
        await(held.stream().map(LockDriver::noticed).toList(), mayWait ? NOTICE_WAIT : Duration.ZERO);
        await(leases.revokeAll(), mayWait ? RELEASE_WAIT : Duration.ZERO);
    }

    /// This comes before the notice of the loss, which may end the program.
    private void warnOf(List<LockDriver> held) {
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
