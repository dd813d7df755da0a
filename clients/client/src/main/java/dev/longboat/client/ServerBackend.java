package dev.longboat.client;

import dev.longboat.optimistic.Backend;
import dev.longboat.optimistic.ReadSet;
import dev.longboat.optimistic.Span;
import dev.longboat.optimistic.Transactor;
import dev.longboat.optimistic.Write;
import dev.longboat.proto.v1.Condition.Comparison;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.TransactResponse;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Runs the attempts of one transaction on a server, which keeps no state for them: each read
/// after the first names its revision. Confined to one thread.
final class ServerBackend implements Backend<KeyValue> {
    /// The most steps of a transaction that is not in bulk.
    private static final int PLAIN_STEPS_MAX = 128;

    private static final Set<String> STALE = Set.of(
            ErrorReason.REVISION_TRIMMED.name(),
            ErrorReason.REVISION_LOST.name(),
            ErrorReason.VERSION_FORGOTTEN.name());

    private final CallDriver calls;
    private final boolean isInterruptible;

    /// The revision of the attempt; 0 before its first read.
    private long revision;

    ServerBackend(CallDriver calls) {
        this(calls, 0, true);
    }

    /// @param isInterruptible whether an interrupt ends a commit, whose outcome is then unknown
    ServerBackend(CallDriver calls, long revision, boolean isInterruptible) {
        this.revision = revision;
        this.isInterruptible = isInterruptible;
        this.calls = calls.reading(Freshness.NEWEST);
    }

    <T> Transacted<T> run(TransactionFunction<T> function) {
        Transactor.Result<T> done =
                calls.transactor().run(this, attempt -> function.apply(new TransactionContext(attempt)));
        return new Transacted<>(done.value(), done.revision());
    }

    @Override
    public Optional<KeyValue> get(byte[] key) {
        var request = WireEncoder.get(Key.of(key), View.at(revision), false);
        GetResponse response =
                calls.run(new UnaryCall<>(LongboatGrpc.getGetMethod(), Effect.READ, request, wire -> wire));
        pin(response.getRevision());
        return LargeGet.whole(calls, View.at(revision), WireDecoder.get(response));
    }

    @Override
    public Stream<KeyValue> range(Span span, boolean reverse, boolean keysOnly, int limit) {
        RangeCursor cursor = new RangeCursor(
                calls, new RangeQuery(keys(span), View.at(revision), limit, reverse, keysOnly, Integer.MAX_VALUE));
        return cursor.stream().onClose(() -> pin(cursor.revision()));
    }

    @Override
    public long revision() {
        return revision;
    }

    private void pin(long read) {
        if (revision == 0) {
            revision = read;
        }
    }

    @Override
    public Optional<Long> commit(ReadSet reads, Collection<Write> writes) {
        List<Condition> unchanged = new ArrayList<>();
        reads.keys()
                .forEach((key, seen) -> unchanged.add(Condition.on(Key.of(key)).revision(Condition.Is.EQUAL, seen)));
        List<Operation> operations =
                writes.stream().map(ServerBackend::operation).toList();
        var request = WireEncoder.transaction(new Transaction(unchanged, operations, List.of())).toBuilder();
        for (Span span : reads.spans()) {
            request.addConditionsBuilder()
                    .setRange(WireEncoder.between(keys(span)))
                    .setComparison(Comparison.LESS)
                    .setRevision(revision + 1);
        }
        request.setBulk(request.getConditionsCount() + request.getThenCount() > PLAIN_STEPS_MAX);
        var call = new UnaryCall<>(
                LongboatGrpc.getTransactMethod(), Effect.WRITE, request.build(), ServerBackend::outcome);
        Supplier<Optional<Long>> sending = () -> request.getBulk() ? calls.runLong(call) : calls.run(call);
        return isInterruptible ? sending.get() : WaitDriver.uninterruptibly(sending);
    }

    private static Optional<Long> outcome(TransactResponse response) {
        boolean changed = response.getResultsList().stream()
                .anyMatch(result -> result.hasSet() || result.getDelete().getDeleted());
        return response.getSucceeded() ? Optional.of(changed ? response.getRevision() : 0) : Optional.empty();
    }

    static KeyRange.Between keys(Span span) {
        return new KeyRange.Between(Key.of(span.from()), Key.of(span.to()));
    }

    private static Operation operation(Write write) {
        Key key = Key.of(write.key());
        return write instanceof Write.Put put
                ? Operation.put(key, Value.wrap(put.value())).living(new Lifetime(put.lease(), put.ttlMillis()))
                : Operation.delete(key);
    }

    @Override
    public void release() {
        revision = 0;
    }

    @Override
    public boolean isStale(RuntimeException failure) {
        return failure instanceof LongboatException refusal && STALE.contains(refusal.reason());
    }

    @Override
    public Version version(KeyValue pair) {
        KeyVersion version = pair.version();
        return new Version(pair.key().bytes(), version.revision(), version.lease(), version.valueBytes());
    }

    @Override
    public byte[] value(KeyValue pair) {
        return pair.value().bytes();
    }

    @Override
    public KeyValue pending(Write.Put put) {
        KeyVersion version = new KeyVersion(Key.of(put.key()), 0, 0, 0, 0, 0, 0, put.lease(), "", put.value().length);
        return new KeyValue(version, Value.wrap(put.value()), false);
    }

    @Override
    public RuntimeException failure(Reason reason, String message) {
        return switch (reason) {
            case CONFLICT -> new LongboatException.Conflict(cause(Code.ABORTED, ErrorReason.CONFLICT, message));
            case TOO_LARGE -> invalid(ErrorReason.TRANSACTION_TOO_LARGE, message);
            case INTERRUPTED, CLOSED -> Failures.local(Code.CANCELLED, message, Effect.WRITE, false);
        };
    }

    static LongboatException invalid(ErrorReason reason, String message) {
        return new LongboatException.InvalidRequest(cause(Code.INVALID_ARGUMENT, reason, message));
    }

    private static LongboatException.Cause cause(Code code, ErrorReason reason, String message) {
        return new LongboatException.Cause(
                message, reason.name(), Map.of(), code.toStatus().asRuntimeException());
    }
}
