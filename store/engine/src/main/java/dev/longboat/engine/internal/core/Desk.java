package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.Stalls;
import dev.longboat.engine.internal.lsm.UploadedValue;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.Slip;
import dev.longboat.engine.internal.space.JobStep;
import dev.longboat.engine.internal.wire.Part;
import dev.longboat.engine.internal.wire.ResultCodec;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The leader's end of request forwarding: it takes the items of another replica's [Errand]s, in
/// their order. Confined to the store-journal thread. Lifetime: keeps the parts that no request has
/// followed yet.
public final class Desk implements AutoCloseable {
    private static final ByteBuffer NOT_DONE = ByteBuffer.allocate(0);

    private final Errands errands;
    private final long number;
    private final OpenStore store;
    private final Map<Byte, Caller> seats = new HashMap<>();

    /// The parts for the next request; null while there are none.
    private ReplicaEntry.@Nullable Parts ahead;

    /// Why one of them could not be taken.
    private Optional<StoreException> refusal = Optional.empty();

    public Desk(Errands errands, long number) {
        this.errands = errands;
        this.number = number;
        this.store = errands.store();
    }

    /// Whether an item is a request, which gets an answer. A part gets none. The first byte tells:
    /// parts have lower kinds than requests.
    public static boolean isRequest(ByteBuffer item) {
        return item.get(item.position()) >= Request.TRANSACT;
    }

    /// Returns the item that stands in place of a request which will not follow its parts.
    public static ByteBuffer withdrawal() {
        return ByteBuffer.wrap(new byte[] {Part.WITHDRAWAL});
    }

    /// Writes a part to the journal. If there is no room for it, its request will be refused. A
    /// [#withdrawal()] comes here too, and drops the parts before it.
    public void takePart(ByteBuffer part) throws IOException {
        if (part.get(part.position()) == Part.WITHDRAWAL) {
            close();
            return;
        }
        // Only the request tells whether these are a job's results. Its node has admitted them.
        refusal = refusal.or(() -> store.space().admit(() -> JobStep.FINISH, part.remaining()));
        if (refusal.isPresent()) {
            return;
        }
        if (ahead == null) {
            ahead = new ReplicaEntry.Parts(store.log());
        }
        try {
            ahead.add(part);
        } catch (ExhaustedException e) {
            refusal = Optional.of(Failures.ofWrite(e));
        }
    }

    /// Begins to carry out a request.
    ///
    /// @param itemNumber goes into its [Slip]
    /// @return the answer for [Errand#settle], on any thread. It has no bytes if the request was
    ///     not done because the lead has ended
    public CompletableFuture<ByteBuffer> takeRequest(long itemNumber, ByteBuffer item) {
        if (item.get(item.position()) == Request.RENEW) { // The parts are for a later request.
            return begin(itemNumber, new Unpacker(item), Map.of()).exceptionally(Desk::failed);
        }
        Optional<ReplicaEntry.Parts> parts = Optional.ofNullable(ahead);
        Optional<StoreException> refused = refusal;
        ahead = null;
        refusal = Optional.empty();
        return refused.map(CompletableFuture::<ByteBuffer>failedFuture)
                .orElseGet(() -> begin(
                        itemNumber, new Unpacker(item), parts.map(this::uploads).orElse(Map.of())))
                .whenComplete((_, _) -> parts.ifPresent(ReplicaEntry.Parts::close))
                .exceptionally(Desk::failed);
    }

    private Map<Long, UploadedValue> uploads(ReplicaEntry.Parts parts) {
        return parts.uploads().stream()
                .collect(Collectors.toMap(Stored.Uploaded::upload, stored -> new UploadedValue(stored, store.pins())));
    }

    private CompletableFuture<ByteBuffer> begin(long itemNumber, Unpacker item, Map<Long, UploadedValue> uploads) {
        try {
            Request<?> request = Request.of(item, uploads);
            Caller caller = seats.computeIfAbsent(item.u8(), _ -> new Caller());
            return begin(itemNumber, request, caller);
        } catch (StoreException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private <T> CompletableFuture<ByteBuffer> begin(long itemNumber, Request<T> request, Caller caller) {
        return errands.carryOut(request, caller, commit -> List.of(new Slip(number, itemNumber, packed(commit))))
                .thenApply(result -> {
                    Packer answer = new Packer().put(true);
                    request.pack(result, answer);
                    return ByteBuffer.wrap(answer.finish());
                });
    }

    /// Returns the answer to a transaction.
    static ByteBuffer packed(Commit commit) {
        Packer answer = new Packer().put(true);
        ResultCodec.pack(commit, answer);
        return ByteBuffer.wrap(answer.finish());
    }

    private static ByteBuffer failed(Throwable thrown) {
        Throwable failure = Failures.unwrapped(thrown);
        if (failure instanceof StoreClosedException
                || (failure instanceof NotLeadingException lost && !lost.perhapsDone() && !Stalls.includes(lost))) {
            return NOT_DONE;
        }
        Packer answer = new Packer().put(false);
        ResultCodec.pack(failure, answer);
        return ByteBuffer.wrap(answer.finish());
    }

    /// Drops the parts that no request has followed.
    @Override
    public void close() {
        refusal = Optional.empty();
        if (ahead != null) {
            ahead.close();
            ahead = null;
        }
    }
}
