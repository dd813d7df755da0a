package dev.longboat.client;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.StatRequest;
import io.grpc.Status.Code;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Keeps many operations in flight on one stream, which is several times faster than one call for
/// each. Operations start in the order in which they are given, and their futures are completed on
/// a network thread in any order. If as much is in flight as [SessionOptions] allow, the next
/// operation waits for room. But nothing may wait on a network thread, so an operation that is
/// given there, in an action that depends on a future, goes ahead at once and may exceed the limit.
/// Safe for concurrent use.
///
/// ```java
/// try (Session session = client.session()) {
///     var answers = pairs.stream().map(pair -> session.put(pair.key(), pair.value())).toList();
///     answers.forEach(CompletableFuture::join);
/// }
/// ```
///
/// With a single server, a session ends when its connection breaks. Then everything in flight
/// fails, writes with [LongboatException.OutcomeUnknown], and every later operation fails with
/// [LongboatException.Unavailable]. The caller must open another session.
///
/// With several endpoints, the session goes on at another node. Reads, and writes that were not
/// applied, are sent there in their order. A write whose outcome the cluster cannot tell fails with
/// [LongboatException.OutcomeUnknown], and only such a one may still take effect after later ones.
///
/// A session is not spread. Its gets have the freshness of its client, except that they see the
/// newest if that is `Freshness.OWN_WRITES`.
public final class Session implements AutoCloseable {
    private final CallDriver calls;
    private final InFlightLimit limit;
    private final Pipeline pipeline;

    Session(CallDriver calls, SessionOptions options) {
        this.calls = calls;
        this.limit = new InFlightLimit(options);
        this.pipeline = new Pipeline(calls, limit);
    }

    /// Stores a value with the options of `set`, such as a lifetime. The request must fit one
    /// message, which holds at most 8 MiB.
    public CompletableFuture<OperationResult.Put> put(Operation.Put set) {
        calls.transactor().refuseFuture("a put in a session");
        return send(
                SessionRequest.newBuilder().setSet(WireEncoder.set(set, false)),
                Effect.WRITE,
                set.key().size() + set.value().size(),
                response -> WireDecoder.set(response.getSet()));
    }

    /// Stores a value. The request must fit one message, which holds at most 8 MiB.
    public CompletableFuture<OperationResult.Put> put(Key key, Value value) {
        return put(Operation.put(key, value));
    }

    /// Reads the newest version of a key with its value. The result is empty if the key does not
    /// exist. A value above 8 MiB is fetched when it is read, which blocks.
    public CompletableFuture<Optional<KeyValue>> get(Key key) {
        return get(key, View.NEWEST);
    }

    /// Reads the version of a key that `view` sees, with its value. The result is empty if there is
    /// none. A value above 8 MiB is fetched when it is read, which blocks.
    public CompletableFuture<Optional<KeyValue>> get(Key key, View view) {
        if (view.revision() == 0) {
            calls.refuseInTransaction("a get in a session");
        }
        return send(
                SessionRequest.newBuilder().setGet(WireEncoder.get(key, view, false)),
                Effect.READ,
                key.size(),
                response -> WireDecoder.get(calls, response.getGet()));
    }

    /// Deletes a key. Its earlier versions stay readable at earlier revisions.
    public CompletableFuture<OperationResult.Delete> delete(Key key) {
        calls.transactor().refuseFuture("a delete in a session");
        return send(
                SessionRequest.newBuilder().setDelete(WireEncoder.delete(key, false)),
                Effect.WRITE,
                key.size(),
                response -> new OperationResult.Delete(response.getDelete().getDeleted() ? 1 : 0));
    }

    /// Runs a transaction. The result says whether its conditions held, and what each operation
    /// returned.
    public CompletableFuture<Commit> commit(Transaction transaction) {
        calls.transactor().refuseFuture("a commit in a session");
        dev.longboat.proto.v1.Transaction wire;
        try {
            wire = TransactionWire.encode(transaction);
        } catch (LongboatException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
        return send(
                SessionRequest.newBuilder().setTransact(wire),
                Effect.WRITE,
                wire.getSerializedSize(),
                response -> TransactionWire.decode(calls, transaction, response.getTransact()));
    }

    /// Returns the server's version and statistics.
    public CompletableFuture<ServerStat> stat() {
        return send(
                SessionRequest.newBuilder().setStat(StatRequest.getDefaultInstance()),
                Effect.READ,
                0,
                response -> WireDecoder.stat(response.getStat()));
    }

    /// Returns the number of operations that were sent but not answered yet.
    public int inFlight() {
        return limit.operations();
    }

    /// Ends the session after everything in flight has been answered, and waits for that. On a
    /// network thread, in an action that depends on a future, it returns without waiting.
    @Override
    public void close() {
        pipeline.close();
        if (Delivery.isRunning()) {
            return;
        }
        try {
            pipeline.awaitEnd();
        } catch (InterruptedException e) {
            pipeline.abort(Code.CANCELLED, "interrupted while closing");
            Thread.currentThread().interrupt();
        }
    }

    /// Waits for room in the session, and fails if there is none. The thread that delivers answers
    /// also makes room, so an operation given on that thread must not wait for it.
    private <T> CompletableFuture<T> send(
            SessionRequest.Builder request, Effect effect, long bytes, Function<SessionResponse, T> decoder) {
        long waitMs = calls.options().deadline().toMillis();
        try {
            if (Delivery.isRunning()) {
                limit.enterAnyway(bytes);
            } else if (!limit.enter(bytes, waitMs)) {
                return CompletableFuture.failedFuture(
                        Failures.local(Code.DEADLINE_EXCEEDED, "no capacity in the session for " + waitMs + " ms"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(
                    Failures.local(Code.CANCELLED, "interrupted while waiting for capacity in the session"));
        }
        return pipeline.send(request, effect, bytes, decoder);
    }
}
