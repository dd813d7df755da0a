package dev.longboat.bench.hostile.actor;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.Condition;
import dev.longboat.proto.v1.DeleteRangeRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.Transaction;

/// Builds the messages that hostile clients send. They are made directly for the wire, because the
/// official client would not send most of them. Immutable; holds no state.
public final class Requests {
    private static final ByteString STOCK = bytes(InitialData.PREFIX);

    private Requests() {}

    public static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    public static RangeRequest count() {
        return RangeRequest.newBuilder().setPrefix(STOCK).setCountOnly(true).build();
    }

    public static GetRequest get(String key) {
        return GetRequest.newBuilder().setKey(bytes(key)).build();
    }

    public static SetRequest set(String key, int valueBytes) {
        return SetRequest.newBuilder()
                .setKey(bytes(key))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }

    public static SessionRequest sessionGet(long id, String key) {
        return SessionRequest.newBuilder().setId(id).setGet(get(key)).build();
    }

    public static SetStreamRequest head(String key) {
        return SetStreamRequest.newBuilder()
                .setHead(SetStreamHead.newBuilder().setKey(bytes(key)))
                .build();
    }

    public static SetStreamRequest chunk(int bytes) {
        return SetStreamRequest.newBuilder()
                .setChunk(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    public static Transaction counting() {
        return doing(Operation.newBuilder().setRange(count()));
    }

    /// Returns a transaction that counts a thousand keys of [InitialData#KEYS], other ones for each
    /// turn.
    public static Transaction countingThousand(int turn) {
        ByteString prefix = bytes(InitialData.thousand(turn));
        return doing(Operation.newBuilder().setRange(count().toBuilder().setPrefix(prefix)));
    }

    private static Transaction doing(Operation.Builder operation) {
        return Transaction.newBuilder().addThen(operation).build();
    }

    /// Returns a transaction that reads the first pair of a queue.
    public static Transaction first() {
        RangeRequest first =
                RangeRequest.newBuilder().setPrefix(STOCK).setLimit(1).build();
        return doing(Operation.newBuilder().setRange(first));
    }

    public static Transaction deletingAll() {
        DeleteRangeRequest all =
                DeleteRangeRequest.newBuilder().setPrefix(STOCK).build();
        return doing(Operation.newBuilder().setDeleteRange(all));
    }

    /// Returns a transaction that compares a long value with a short one.
    public static Transaction comparing(String key) {
        Condition less = Condition.newBuilder()
                .setKey(bytes(key))
                .setComparison(Condition.Comparison.LESS)
                .setValue(bytes("x"))
                .build();
        return Transaction.newBuilder().addConditions(less).build();
    }
}
