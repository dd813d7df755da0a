package dev.longboat.client;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Makes the calls of a [LongboatClient], but returns futures. [LongboatClient#async] gives access
/// to it. Futures are completed on a network thread, which must not block. If a dependent action
/// takes long or waits, attach it by one of the `…Async` methods of [CompletableFuture]. A call
/// that fails completes its future with a [LongboatException]. Cancelling the future, or its
/// `orTimeout`, ends the call: it is not sent again, but a write that has been sent may still take
/// effect. Safe for concurrent use: it holds nothing that changes.
///
/// Inside a transaction, its writes and its reads of the newest keys are refused.
///
/// ```java
/// client.async().get("greeting")
///         .thenAcceptAsync(found -> found.ifPresent(pair -> show(pair.value().text())));
/// ```
public final class AsyncLongboatClient {
    private final CallDriver calls;

    AsyncLongboatClient(CallDriver calls) {
        this.calls = calls;
    }

    /// Stores a value of any length. The write is durable when the future completes.
    public CompletableFuture<KeyVersion> put(Key key, Value value) {
        return CallDriver.mapped(put(Operation.put(key, value)), OperationResult.Put::written);
    }

    /// Stores a value with the options of `set`, such as a lifetime.
    ///
    /// A value longer than [ClientOptions#streamThresholdBytes] is sent in chunks, and may have any
    /// length.
    public CompletableFuture<OperationResult.Put> put(Operation.Put set) {
        calls.transactor().refuseFuture("an asynchronous put");
        return set.value().size() > calls.options().streamThresholdBytes()
                ? calls.start(() -> LargeSet.start(calls, set, Note.NONE))
                : calls.start(UnaryCall.set(set));
    }

    /// Stores a text as UTF-8.
    public CompletableFuture<KeyVersion> put(String key, String value) {
        return put(Key.of(key), Value.of(value));
    }

    /// Reads the newest version of a key with its value. The result is empty if the key does not
    /// exist.
    public CompletableFuture<Optional<KeyValue>> get(Key key) {
        return get(key, View.NEWEST);
    }

    /// Reads the newest version of a key with its value. The result is empty if the key does not
    /// exist.
    public CompletableFuture<Optional<KeyValue>> get(String key) {
        return get(Key.of(key));
    }

    /// Reads the version of a key that `view` sees, with its value. The result is empty if there is
    /// none.
    public CompletableFuture<Optional<KeyValue>> get(Key key, View view) {
        if (view.revision() == 0) {
            calls.refuseInTransaction("an asynchronous get");
        }
        return CallDriver.composed(calls.start(UnaryCall.get(calls, key, view, false)), found -> whole(found, view));
    }

    /// Fetches the value if it was too long for the first answer.
    private CompletableFuture<Optional<KeyValue>> whole(Optional<KeyValue> found, View view) {
        return found.filter(pair -> !pair.value().isLoaded())
                .map(omitted -> calls.start(() -> LargeGet.start(calls, view, omitted.version())))
                .orElseGet(() -> CompletableFuture.completedFuture(found));
    }

    /// Deletes a key. Its earlier versions stay readable at earlier revisions. The result is false
    /// if the key did not exist.
    public CompletableFuture<Boolean> delete(Key key) {
        calls.transactor().refuseFuture("an asynchronous delete");
        return calls.start(UnaryCall.delete(key));
    }

    /// Runs a transaction. The result says whether its conditions held, and what each operation
    /// returned.
    public CompletableFuture<Commit> commit(Transaction transaction) {
        calls.transactor().refuseFuture("an asynchronous commit");
        try {
            return calls.start(UnaryCall.transact(calls, transaction));
        } catch (LongboatException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    /// Like [#commit], for a transaction of puts whose versions are of no interest.
    ///
    /// @return its revision
    /// @hidden
    public CompletableFuture<Long> load(Transaction puts) {
        try {
            return calls.start(UnaryCall.load(puts));
        } catch (LongboatException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    /// Returns the server's version and statistics.
    public CompletableFuture<ServerStat> stat() {
        return calls.start(UnaryCall.stat());
    }
}
