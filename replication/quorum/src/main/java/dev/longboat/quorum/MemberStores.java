package dev.longboat.quorum;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Outcome;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.engine.Store;
import dev.longboat.raft.Node;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The stores that a member has, one after the other. It moves a call on to the next one if the
/// exchange for a snapshot has refused it. Safe for concurrent use.
record MemberStores(Node node) {
    /// How long a call waits for the next store to open.
    private static final long EXCHANGE_SECONDS_MAX = 30;

    /// Makes a call, and repeats it if an exchange has kept it from having any effect.
    <T> T call(Function<Store, T> call) {
        while (true) {
            CompletableFuture<Void> exchanged = node.exchanged();
            Store store = node.store();
            try {
                return call.apply(store);
            } catch (StoreException e) {
                if (!isOfClose(e, store)) {
                    throw e;
                }
                awaitNext(exchanged);
            }
        }
    }

    /// Like [#call], for a call that returns a future.
    <T> T await(Function<Store, CompletableFuture<T>> call) {
        return call(store -> {
            try {
                return call.apply(store).join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        });
    }

    /// Returns the store as soon as one is open, for a call that cannot be repeated.
    Store open() {
        return call(store -> {
            var _ = store.lease(0);
            return store;
        });
    }

    /// Returns what the caller of such a call is told. To it, an exchange is an outage.
    StoreException shown(StoreClosedException failure) {
        return node.ended().isDone() ? failure : exchanging();
    }

    /// A read that the close has overtaken may fail with any reason.
    private static boolean isOfClose(StoreException failure, Store store) {
        try {
            var _ = store.lease(0);
            return failure instanceof StoreClosedException;
        } catch (StoreClosedException _) {
            return failure.outcome() == Outcome.NOT_APPLIED;
        }
    }

    /// Waits in spite of an interrupt, as the calls of a store do.
    private void awaitNext(CompletableFuture<Void> exchanged) {
        var _ = CompletableFuture.anyOf(exchanged, node.ended())
                .handle((_, _) -> true)
                .completeOnTimeout(false, EXCHANGE_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
        if (node.ended().isDone()) {
            throw new StoreClosedException("the quorum is closed");
        } else if (!exchanged.isDone()) {
            throw exchanging();
        }
    }

    private static NotLeadingException exchanging() {
        return NotLeadingException.before().withMessage("this member is exchanging its store for a snapshot");
    }

    /// Returns a pair of a store with a value that can also be read after an exchange.
    KeyValue lasting(Store origin, KeyValue pair) {
        return pair.value().isLoaded() ? pair : new KeyValue(pair.version(), new MemberValue(this, origin, pair));
    }

    Commit lasting(Store origin, Commit commit) {
        List<OperationResult> results = commit.results().stream()
                .map(result -> result.map(pair -> lasting(origin, pair)))
                .toList();
        return new Commit(commit.storeRevision(), commit.changed(), commit.succeeded(), results);
    }
}
