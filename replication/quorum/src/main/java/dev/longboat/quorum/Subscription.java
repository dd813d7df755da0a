package dev.longboat.quorum;

import dev.longboat.api.Key;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.raft.Node;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A watch that calls a listener, and goes on when the store is exchanged for a snapshot. While its
/// member is cut off it tells nothing, and afterwards all that was missed. Safe for concurrent use.
///
/// If a call of the listener fails for want of a leader or because the store was exchanged, the
/// subscription waits until the quorum works again. It then repeats that call, unless one of its
/// writes may have been applied. In that case it logs a warning and goes on with the next event.
///
/// The writes of a listener are those that its own thread asks of this quorum's store. If its
/// failure has come through a future, those of all threads count. A listener that has effects in
/// any other way must catch these exceptions, or be safe to repeat.
public final class Subscription implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(Subscription.class.getName());

    /// How soon the thread notices that the subscription has been closed.
    private static final Duration LOOK = Duration.ofSeconds(1);

    /// Causes may form a cycle, so only this many are looked at.
    private static final int CAUSES_MAX = 32;

    private final Node node;
    private final QuorumDriver driver;
    private final Consumer<WatchEvent> listener;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /// What has not been told yet. Confined to the quorum-watch thread.
    private WatchQuery rest;

    /// The keys that have been told of the first revision of `rest`. Confined to the same thread.
    private final Set<Key> told = new HashSet<>();

    /// The writes during the present call of the listener; null between calls.
    private volatile @Nullable ListenerWrites writes;

    Subscription(Node node, QuorumDriver driver, WatchQuery query, Consumer<WatchEvent> listener) {
        this.node = node;
        this.driver = driver;
        this.rest = query;
        this.listener = listener;
    }

    /// Returns a future that completes when the subscription or its quorum has been closed. It
    /// fails with what the listener has thrown for another reason than an outage, or with a
    /// [dev.longboat.api.RevisionException] if changes were trimmed before they could be told.
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /// The thread `quorum-watch`.
    void follow() {
        try {
            do {
                followStore();
            } while (!ended.isDone() && driver.pause());
            ended.complete(null);
        } catch (InterruptedException | RuntimeException | Error e) {
            LOGGER.log(
                    System.Logger.Level.WARNING, "a subscription has ended before revision " + rest.fromRevision(), e);
            ended.completeExceptionally(e);
        }
    }

    /// Is told of each write of this member, on the thread that asks for it.
    void noteWrite(CompletableFuture<?> done) {
        ListenerWrites during = writes;
        if (during != null) {
            during.note(done);
        }
    }

    /// Tells what the present store has, until that is closed or the listener meets an outage.
    private void followStore() throws InterruptedException {
        Store store = node.store();
        Optional<FailedCall> failed = Optional.empty();
        try (StoreWatch watch = store.core().watch(rest)) {
            while (!ended.isDone() && failed.isEmpty()) {
                try (PinnedBatch batch = watch.poll(LOOK)) {
                    failed = tell(batch);
                }
            }
        } catch (NotLeadingException | StoreClosedException _) {
            // There will be a leader again, or another store.
        }
        if (failed.isPresent()) {
            recover(failed.get(), store);
        }
    }

    /// A call of the listener that has thrown.
    private record FailedCall(Key key, RuntimeException failure, ListenerWrites writes) {}

    private Optional<FailedCall> tell(PinnedBatch batch) {
        for (WatchEvent event : batch.events()) {
            moveTo(event.revision());
            if (!ended.isDone() && told.add(event.key())) {
                ListenerWrites during = new ListenerWrites();
                writes = during;
                try {
                    listener.accept(event);
                } catch (RuntimeException e) {
                    return Optional.of(new FailedCall(event.key(), e, during));
                } finally {
                    writes = null;
                }
            }
        }
        moveTo(batch.revision() + 1);
        return Optional.empty();
    }

    private void moveTo(long revision) {
        if (revision > rest.fromRevision()) {
            rest = rest.from(revision);
            told.clear();
        }
    }

    /// Waits for the end of the outage that has failed a call, and decides whether to repeat it.
    ///
    /// @param store the one that was watched
    private void recover(FailedCall call, Store store) throws InterruptedException {
        List<Throwable> causes = Stream.<Throwable>iterate(call.failure(), Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
        boolean lackedLeader = causes.stream().anyMatch(NotLeadingException.class::isInstance);
        if (!lackedLeader && causes.stream().noneMatch(StoreClosedException.class::isInstance)) {
            throw call.failure();
        }
        if (!awaitLeader()) {
            return;
        }
        if (!lackedLeader && store.equals(node.store())) {
            throw new IllegalStateException("the listener uses a closed store: call the quorum itself", call.failure());
        }
        if (call.writes().mayBeApplied(causes)) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "a listener has failed at revision " + rest.fromRevision()
                            + ", and is not called again for it, because one of its writes may have been applied",
                    call.failure());
        } else {
            told.remove(call.key());
        }
    }

    /// @return false if the subscription or the quorum has ended before
    private boolean awaitLeader() throws InterruptedException {
        while (!ended.isDone() && driver.pause()) {
            try {
                var _ = node.barrier().get();
                return true;
            } catch (ExecutionException _) {
                // The outage lasts.
            }
        }
        return false;
    }

    /// Ends the subscription. The listener may still be in its last call.
    @Override
    public void close() {
        ended.complete(null);
    }
}
