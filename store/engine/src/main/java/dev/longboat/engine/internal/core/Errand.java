package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.Stalls;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.UploadedValue;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.Slip;
import dev.longboat.engine.internal.wire.Part;
import dev.longboat.engine.internal.wire.ResultCodec;
import dev.longboat.engine.internal.wire.TransactionCodec;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A forwarded request: what a caller of a `Replica` has asked for and only the leader can do. It
/// waits among the [Errands] until it is either run here or sent to the leader's [Desk]. It is sent
/// as *items*: the parts of its large values, and then the request. Confined to the store-journal
/// thread.
///
/// Lifetime: whoever has taken it must end it in exactly one way: [#runHere()], [#settle],
/// [#putBack()] or [#giveUp()]. It has also ended if [#item] returns nothing.
public final class Errand {
    /// The longest request. With the items before it, it must fit into a letter of 128 MiB.
    private static final int REQUEST_BYTES_MAX = 96 << 20;

    private final Errands errands;
    final long turn;
    final long number;
    final long cameNanos;
    private final Caller caller;
    private final Asked<?> asked;

    /// The parts; null until it is first sent.
    private @Nullable List<Part> parts;

    /// What this node has made of its transaction as the leader; null until that is in an entry.
    private @Nullable Commit evaluated;

    /// A request with the future of its caller.
    record Asked<T>(Request<T> request, CompletableFuture<T> done) {
        void complete(Unpacker answer, OpenStore here) {
            done.complete(request.unpack(answer, here));
        }
    }

    /// @param turn errands with a lower one go first
    /// @param number its place among all errands of the replica
    Errand(Errands errands, long turn, long number, long cameNanos, Caller caller, Asked<?> asked) {
        this.errands = errands;
        this.turn = turn;
        this.number = number;
        this.cameNanos = cameNanos;
        this.caller = caller;
        this.asked = asked;
    }

    /// Whose errand it is.
    public Caller caller() {
        return caller;
    }

    /// Whether it renews a lease. Then it is one short item, and may be sent between those of
    /// another errand.
    public boolean isRenewal() {
        return asked.request() instanceof Request.Renew;
    }

    /// Whether it can be done only in an entry that has a [Slip] for it.
    public boolean getsSlip() {
        return asked.request() instanceof Request.Transact;
    }

    /// Whether it puts a value that lies in this node's journal, and is kept there until it ends.
    public boolean hasLargeValue() {
        return asked.request() instanceof Request.Transact(var transaction, var _)
                && TransactionCodec.operations(transaction)
                        .anyMatch(each -> each instanceof Operation.Write put && put.value() instanceof UploadedValue);
    }

    /// How many results its answer may have; at least one.
    public int operationCount() {
        return asked.request() instanceof Request.Transact(var transaction, var _)
                ? Math.max(1, operationCount(transaction))
                : 1;
    }

    private static int operationCount(Transaction transaction) {
        return Math.max(operationCount(transaction.then()), operationCount(transaction.otherwise()));
    }

    private static int operationCount(List<Operation> side) {
        int count = side.size();
        for (Operation operation : side) {
            if (operation instanceof Operation.Nested(var nested)) {
                count += operationCount(nested);
            }
        }
        return count;
    }

    /// Whether its answer may be very long. That of a revert or an undo names only a few keys.
    public boolean mayAnswerLong() {
        return switch (asked.request()) {
            case Request.Transact(var transaction, var _) ->
                TransactionCodec.operations(transaction).anyMatch(Errand::mayAnswerLong);
            case Request.ListLeases it -> it.limit() > 1;
            case Request.Work<?> _, Request.Batched _, Request.Resolve _, Request.Renew _ -> false;
        };
    }

    private static boolean mayAnswerLong(Operation operation) {
        return switch (operation) {
            case Operation.Delete it -> it.keys().single().isEmpty();
            case Operation.Purge it -> it.keys().single().isEmpty();
            case Operation.Trim it -> it.keys().single().isEmpty();
            case Operation.TrimBefore it -> it.keys().single().isEmpty();
            case Operation.Range it -> it.keys().single().isEmpty();
            case Operation.Revoke _ -> true;
            case Operation.Write _,
                    Operation.Increment _,
                    Operation.Erase _,
                    Operation.Grant _,
                    Operation.Get _,
                    Operation.Count _,
                    Operation.Nested _ -> false;
        };
    }

    /// Carries it out on this node, which leads. If the lead ends before it has begun, it waits
    /// again at its old place. If it ends later, a transaction waits in the [LastBatch].
    public void runHere() {
        evaluated = null;
        runHere(asked);
    }

    private <T> void runHere(Asked<T> it) {
        var _ = errands.carryOut(it.request(), caller, this::noteEvaluated).whenComplete((result, failure) -> {
            if (failure == null) {
                it.done().complete(result);
                return;
            }
            Throwable cause = Failures.unwrapped(failure);
            if (Stalls.includes(cause)) {
                it.done().completeExceptionally(cause);
            } else if (cause instanceof NotLeadingException lost && !lost.perhapsDone()) {
                putBack();
            } else if (cause instanceof NotLeadingException
                    && it.request() instanceof Request.Transact request
                    && request.id().isEmpty()) { // A client with an id asks the next leader itself.
                errands.lastBatch.await(this, Optional.ofNullable(evaluated).map(Desk::packed));
            } else if (cause instanceof ResourceExhaustedException full) {
                fail(Failures.ofLeader(full));
            } else {
                it.done().completeExceptionally(cause);
            }
        });
    }

    /// Remembers the result in place of a slip, which no other node needs.
    private List<Slip> noteEvaluated(Commit commit) {
        evaluated = commit;
        return List.of();
    }

    /// Returns an item, from number 0 on. If it cannot be made, the errand ends with the reason and
    /// nothing is returned.
    public Optional<ByteBuffer> item(int place) {
        try {
            if (parts == null) {
                parts = gatherParts();
            }
            return Optional.of(place < parts.size() ? parts.get(place).read() : request());
        } catch (IOException e) {
            fail(Failures.ofRead(e));
        } catch (StoreException e) {
            fail(e);
        } catch (RuntimeException e) {
            fail(Failures.ofEvaluation(e));
        } catch (Error e) { // The node ends, and refuses all errands that wait.
            putBack();
            throw e;
        }
        return Optional.empty();
    }

    private List<Part> gatherParts() {
        if (!(asked.request() instanceof Request.Transact(var transaction, var _))) {
            return List.of();
        }
        Map<Long, Stored.Uploaded> uploads = new LinkedHashMap<>();
        TransactionCodec.operations(transaction).forEach(operation -> {
            if (operation instanceof Operation.Write put && put.value() instanceof UploadedValue value) {
                SegmentPins.Range pinned = errands.store().pins().pin(put.key(), value);
                var _ = asked.done().whenComplete((_, _) -> pinned.close());
                uploads.put(value.stored().upload(), value.stored());
            }
        });
        return Part.of(uploads.values(), errands.store().log());
    }

    private ByteBuffer request() {
        Packer target = new Packer();
        asked.request().pack(target);
        byte[] packed = target.put(errands.seatOf(caller)).finish();
        if (packed.length > REQUEST_BYTES_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_LARGE,
                    "the request takes " + packed.length + " bytes, and one in a cluster may take "
                            + REQUEST_BYTES_MAX);
        }
        return ByteBuffer.wrap(packed);
    }

    /// Gives the caller the leader's answer. This node should have applied what the leader had
    /// when it answered.
    public void settle(ByteBuffer answer) {
        Unpacker source = new Unpacker(answer);
        if (source.flag()) {
            asked.complete(source, errands.store());
        } else {
            fail(ResultCodec.failure(source));
        }
    }

    /// Whether an answer only says that the leader does not know the outcome.
    public static boolean isInDoubt(ByteBuffer answer) {
        Unpacker source = new Unpacker(answer);
        return !source.flag() && ResultCodec.failure(source) instanceof NotLeadingException lost && lost.perhapsDone();
    }

    /// Lets it wait again at its old place, because it has certainly not been done.
    public void putBack() {
        errands.add(this);
    }

    /// Tells the caller that the outcome is unknown.
    public void giveUp() {
        fail(
                asked.request() instanceof Request.FromMemory
                        ? NotLeadingException.before()
                        : NotLeadingException.meanwhile());
    }

    void fail(StoreException e) {
        asked.done().completeExceptionally(e);
    }
}
