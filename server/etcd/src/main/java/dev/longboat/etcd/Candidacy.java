package dev.longboat.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.LeaseIds;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.engine.internal.core.StoreWatch;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// One call of `Lock` or `Campaign`: it joins the [Candidates], and is answered when none is left
/// before it. Meanwhile it takes no thread. It watches only its own key and the one just before
/// it, so a release wakes one waiter. If the call ends in any other way, its key is deleted.
///
/// Confined to one thread at a time, except for what ends a wait.
final class Candidacy {
    /// The time to live of the lease for a caller who names none.
    private static final long TTL_MILLIS = TimeUnit.SECONDS.toMillis(60);

    /// Makes the response for a candidate that has come first.
    @FunctionalInterface
    interface Response {
        /// Returns the response for a candidate that was found to be first at a revision.
        Reply of(KeyVersion own, long revision);
    }

    private final CallResources resources;
    private final Candidates candidates;
    private final KeyVersion own;
    private final Responder responder;
    private final Response response;
    private final Executor readers;
    private final List<StoreWatch> watches = new ArrayList<>();
    private final Runnable whenDraining = this::wake;

    /// Completes when there is a reason to look again.
    private volatile CompletableFuture<Boolean> changed = new CompletableFuture<>();

    private Candidacy(
            CallResources resources, Candidates candidates, KeyVersion own, Responder responder, Response response) {
        this.resources = resources;
        this.candidates = candidates;
        this.own = own;
        this.responder = responder;
        this.response = response;
        this.readers = resources.readers().furtherSteps(responder.connectionBudget());
    }

    /// Begins a candidacy, or goes on with the one that the lease has, which keeps its place.
    ///
    /// @param lease 0 for a new lease that nobody renews
    /// @param value that of the key; if empty, a key that exists keeps its own
    static void begin(
            CallResources resources,
            Candidates candidates,
            long lease,
            Optional<ByteString> value,
            Responder responder,
            Response response) {
        EtcdError.LEASE_NOT_FOUND.throwIf(lease < 0);
        long id = lease == 0 ? LeaseIds.draw(responder.store()) : lease;
        Key key = candidates.key(id);
        byte[] bytes = value.orElse(ByteString.EMPTY).toByteArray();
        Condition isThere = value.isPresent()
                ? Condition.on(key).value(Condition.Is.EQUAL, bytes)
                : Condition.on(key).exists();
        Operation put = new Operation.Put(key, NewValue.of(bytes), id);
        List<Operation> create = lease == 0 ? List.of(new Operation.Grant(id, TTL_MILLIS), put) : List.of(put);
        Transaction join = new Transaction(List.of(isThere), List.of(Operation.get(key)), create);
        Writing.commit(responder, () -> join, commit -> {
            Candidacy joined = new Candidacy(resources, candidates, version(commit), responder, response);
            resources.draining().add(joined.whenDraining);
            responder.whenGivenUp(joined::wake);
            joined.lookSoon();
        });
    }

    private static KeyVersion version(Commit joined) {
        return joined.results().getFirst() instanceof OperationResult.Get(Optional<KeyValue> found)
                ? found.orElseThrow().version()
                : ((OperationResult.Put) joined.results().getLast()).written();
    }

    private void wake() {
        changed.complete(true);
    }

    private void lookSoon() {
        changed = new CompletableFuture<>();
        var _ = responder
                .store()
                .barrier()
                .thenRunAsync(() -> responder.work(() -> Reading.locally(responder.store(), this::look)), readers)
                .whenComplete((_, thrown) -> {
                    if (thrown != null) {
                        withdraw(thrown);
                    }
                });
    }

    /// Answers the call if it is first, and otherwise begins to wait.
    private void look() {
        EtcdError.STOPPED.throwIf(resources.draining().begun());
        GuardedStore store = responder.store();
        long revision;
        Optional<KeyVersion> before;
        try (GuardedSnapshot now = store.snapshot()) {
            if (now.get(own.key())
                    .filter(found -> found.version().createRevision() == own.createRevision())
                    .isEmpty()) {
                throw EtcdFailures.refusal(Status.Code.UNKNOWN, "mutex: session is expired");
            }
            revision = now.revision();
            before = candidates.lastBefore(now, own.createRevision());
        }
        if (before.isEmpty()) {
            resources.draining().remove(whenDraining);
            responder.done(response.of(own, revision));
            return;
        }
        awaitEnd(store, own.key(), revision);
        awaitEnd(store, before.get().key(), revision);
        var _ = changed.thenRunAsync(
                () -> {
                    closeWatches();
                    lookSoon();
                },
                readers);
    }

    /// Has the candidacy woken when a key changes after a revision.
    private void awaitEnd(GuardedStore store, Key key, long revision) {
        try {
            StoreWatch watch = store.watch(
                    WatchQuery.of(KeyRange.only(key)).from(revision + 1).skippingForgotten(), this::wake);
            watches.add(watch);
            try (PinnedBatch first = watch.poll()) {
                if (first.more() || !first.events().isEmpty()) {
                    wake();
                }
            }
        } catch (RevisionException _) {
            wake(); // The revision has just been trimmed.
        }
    }

    private void closeWatches() {
        watches.forEach(StoreWatch::close);
        watches.clear();
    }

    /// Deletes the key if that is possible, and then ends the call. Otherwise the key stays in the
    /// way of others until its lease ends.
    private void withdraw(Throwable why) {
        closeWatches();
        resources.draining().remove(whenDraining);
        Failure failure = why.getCause() instanceof CancellationException
                ? EtcdFailures.verbatim(Status.Code.CANCELLED, "context canceled")
                : Failures.ofRead(why);
        var _ = CompletableFuture.completedFuture(deletion(own.key(), own.createRevision()))
                .thenCompose(deletion -> responder.store().commitAsync(deletion, responder.caller()))
                .whenComplete((_, _) -> responder.fail(failure));
    }

    /// Returns the transaction that deletes the key of a candidate, but not that of a later one.
    static Transaction deletion(Key key, long createRevision) {
        return Transaction.when(Condition.on(key).createRevision(Condition.Is.EQUAL, createRevision))
                .then(new Operation.Delete(KeyRange.only(key)));
    }
}
