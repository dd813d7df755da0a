package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.KeyValue;
import dev.longboat.calls.AnswerSender;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.PacedSender;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The memory and the snapshots of one response that is being made. Its pairs are loaded if they
/// are few and the connection has memory for them. Otherwise they are only measured, and read while
/// the [PacedSender] sends them. So it is never shortened, and not refused for lack of memory.
/// Confined to one thread at a time.
///
/// Lifetime: sending closes it, and so does a failure to make the reply.
final class PendingResponse implements PacedSender.Source {
    /// The heap that a pair takes besides the bytes of its key and value.
    private static final int PAIR_BYTES = 300;

    private static final int LOADED_BYTES_MIN = 16 << 10;
    private static final int LOADED_BYTES_MAX = 4 << 20;
    private static final int OVERDRAFT_BYTES_MAX = 64 << 20;

    private final Responder responder;
    private final ConnectionBudget budget;
    private final Responses responses;
    private final List<GuardedSnapshot> snapshots = new ArrayList<>();
    private final long loadedBytesMax;
    private long loadedBytes;
    private long laterBytes;

    /// What has been taken from the budget of the connection.
    private long takenBytes;

    /// The bytes that it holds beyond the budget, by the one overdraft.
    private long overdrawnBytes;

    PendingResponse(Responder responder, Responses responses) {
        this.responder = responder;
        this.budget = responder.connectionBudget();
        this.responses = responses;
        this.loadedBytesMax =
                Math.clamp((budget.room() - budget.roomMax() / 4) / 2, LOADED_BYTES_MIN, LOADED_BYTES_MAX);
    }

    /// Keeps a snapshot open until the response has been sent, and returns it.
    GuardedSnapshot keep(GuardedSnapshot snapshot) {
        snapshots.add(snapshot);
        return snapshot;
    }

    /// Returns the heap that a pair takes.
    static long heapBytes(KeyValue pair) {
        return PAIR_BYTES
                + pair.key().size()
                + (pair.value().isLoaded() ? pair.value().size() : 0);
    }

    /// Takes memory from the budget of the connection until the response has been sent. A few bytes
    /// are never refused, because they may be for a write that is done.
    ///
    /// @return whether there is room
    boolean tryHold(long bytes) {
        if (takenBytes + bytes <= LOADED_BYTES_MIN) {
            budget.take(bytes);
        } else if (overdrawnBytes > 0 || budget.room() - bytes < budget.roomMax() / 4 || !budget.tryTake(bytes)) {
            return false; // The last quarter is for the connection's next requests.
        }
        takenBytes += bytes;
        return true;
    }

    private boolean tryOverdraw(long bytes) {
        if (bytes > 0 && overdrawnBytes == 0 && !responses.overdraft().tryAcquire()) {
            return false;
        }
        overdrawnBytes += bytes;
        return true;
    }

    /// Like [#tryHold], but falls back on the overdraft, and then throws a [RefusedException].
    void hold(long bytes) {
        if (overdrawnBytes + bytes > OVERDRAFT_BYTES_MAX) {
            throw new RefusedException(AnswerSender.tooLarge(overdrawnBytes + bytes, OVERDRAFT_BYTES_MAX));
        }
        if (!tryHold(bytes) && !tryOverdraw(bytes)) {
            throw new RefusedException(Failure.overloaded("bytes of responses", budget.roomMax()));
        }
    }

    /// Whether the next pair may be loaded, in which case it is counted.
    boolean tryLoad(KeyValue pair, PairField field) {
        long bytes = PAIR_BYTES + pair.key().size() + field.valueBytes(pair);
        boolean fits = laterBytes == 0 && loadedBytes + bytes <= loadedBytesMax && budget.tryTake(bytes);
        loadedBytes += fits ? bytes : 0;
        return fits;
    }

    /// The memory of the pairs that have been loaded so far.
    long loadedBytes() {
        return loadedBytes;
    }

    /// Gives back the memory of the pairs that were loaded since [#loadedBytes] was this.
    void unloadTo(long bytes) {
        budget.give(loadedBytes - bytes);
        loadedBytes = bytes;
    }

    /// Counts a pair that is read while the response is sent, and returns its length on the wire.
    ///
    /// @throws RefusedException when the response gets too long
    int measure(KeyValue pair, PairField field) {
        long valueBytes = field.valueBytes(pair);
        long bytes = valueBytes > responses.bytesMax()
                ? valueBytes
                : field.later(pair).bytes();
        laterBytes += bytes;
        if (loadedBytes + laterBytes > responses.bytesMax()) {
            throw new RefusedException(AnswerSender.tooLarge(loadedBytes + laterBytes, responses.bytesMax()));
        }
        return (int) bytes;
    }

    /// Returns the parts for pairs that are at hand, and whose heap has been counted.
    List<Reply.Part> parts(List<KeyValue> pairs, PairField field) {
        List<Reply.Part> parts = new ArrayList<>();
        while (parts.size() < pairs.size() && tryLoad(pairs.get(parts.size()), field)) {
            parts.add(field.loaded(pairs.get(parts.size())));
        }
        List<KeyValue> rest = pairs.subList(parts.size(), pairs.size());
        if (!rest.isEmpty()) {
            int bytes = rest.stream().mapToInt(pair -> measure(pair, field)).sum();
            parts.add(new Reply.Generated(bytes, sink -> {
                for (KeyValue pair : rest) {
                    sink.accept(field.later(pair));
                }
            }));
        }
        return parts;
    }

    /// Makes the reply to a request that has changed nothing, and sends it.
    void send(Supplier<Reply> making) {
        send(making, false);
    }

    /// Makes the reply and sends it. What `making` throws is passed on.
    ///
    /// @param isApplied whether the request has changed something
    void send(Supplier<Reply> making, boolean isApplied) {
        boolean waits = false;
        try {
            Reply reply = making.get();
            if (laterBytes > 0 || overdrawnBytes > 0) {
                waits = true;
                responses.context().metrics().calls().countSent(reply);
                Consumer<Failure> failed = why -> responder.fail(isApplied ? why.applied() : why);
                responses.sender().send(responder, reply, this, failed);
            } else if (isApplied) {
                responder.done(reply);
            } else {
                int bytes = reply.bytes();
                budget.take(bytes); // It takes the place of the pairs, which had memory.
                responder.answer(reply, () -> budget.give(bytes), () -> false);
            }
        } finally {
            if (!waits) {
                close();
            }
        }
    }

    @Override
    public boolean isAwaited() {
        return overdrawnBytes > 0 && responses.waiting().get() > 0;
    }

    @Override
    public boolean isInTheWay() {
        return snapshots.stream().anyMatch(GuardedSnapshot::isInTheWay);
    }

    @Override
    public void close() {
        if (takenBytes + loadedBytes > 0) {
            budget.give(takenBytes + loadedBytes);
            takenBytes = 0;
            loadedBytes = 0;
        }
        if (overdrawnBytes > 0) {
            overdrawnBytes = 0;
            responses.overdraft().release();
        }
        snapshots.forEach(GuardedSnapshot::close);
    }
}
