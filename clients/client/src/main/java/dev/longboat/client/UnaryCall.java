package dev.longboat.client;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.client.internal.ScrubReport;
import dev.longboat.proto.v1.AdminGrpc;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.ScrubRequest;
import dev.longboat.proto.v1.StatRequest;
import dev.longboat.proto.v1.TransactResponse;
import io.grpc.MethodDescriptor;
import java.util.Optional;
import java.util.function.Function;

/// A request with a single answer, ready to be sent. Immutable.
///
/// @param method  the gRPC method
/// @param effect  what the call does to the store
/// @param request the message to send
/// @param decoder converts the server's answer into the caller's type
record UnaryCall<Q, R, T>(MethodDescriptor<Q, R> method, Effect effect, Q request, Function<R, T> decoder) {
    static UnaryCall<?, ?, OperationResult.Put> set(Operation.Put set) {
        return new UnaryCall<>(
                LongboatGrpc.getSetMethod(), Effect.WRITE, WireEncoder.set(set, false), WireDecoder::set);
    }

    static UnaryCall<?, ?, Optional<KeyValue>> get(CallDriver calls, Key key, View view, boolean keysOnly) {
        return new UnaryCall<>(
                LongboatGrpc.getGetMethod(),
                Effect.READ,
                WireEncoder.get(key, view, keysOnly),
                wire -> WireDecoder.get(calls, wire));
    }

    static UnaryCall<?, ?, Boolean> delete(Key key) {
        return new UnaryCall<>(
                LongboatGrpc.getDeleteMethod(),
                Effect.WRITE,
                WireEncoder.delete(key, false),
                DeleteResponse::getDeleted);
    }

    static UnaryCall<?, ?, Commit> transact(CallDriver calls, Transaction transaction) {
        return new UnaryCall<>(
                LongboatGrpc.getTransactMethod(),
                Effect.WRITE,
                TransactionWire.encode(transaction),
                wire -> TransactionWire.decode(calls, transaction, wire));
    }

    /// Like [#transact], for a caller who needs only the store's revision after the commit.
    static UnaryCall<?, ?, Long> load(Transaction transaction) {
        return new UnaryCall<>(
                LongboatGrpc.getTransactMethod(),
                Effect.WRITE,
                TransactionWire.encode(transaction).toBuilder()
                        .setWithoutResults(true)
                        .build(),
                TransactResponse::getRevision);
    }

    static UnaryCall<?, ?, ServerStat> stat() {
        return new UnaryCall<>(
                LongboatGrpc.getStatMethod(), Effect.READ, StatRequest.getDefaultInstance(), WireDecoder::stat);
    }

    static UnaryCall<?, ?, ScrubReport> scrub(ScrubReport.Action action, long bytesPerSecond) {
        ScrubRequest request = ScrubRequest.newBuilder()
                .setAction(ScrubRequest.Action.valueOf(action.name()))
                .setBytesPerSecond(bytesPerSecond)
                .build();
        return new UnaryCall<>(AdminGrpc.getScrubMethod(), Effect.READ, request, WireDecoder::scrub);
    }

    /// Whether this is a transaction in bulk, which may take longer than other calls.
    boolean isBulk() {
        return request instanceof dev.longboat.proto.v1.Transaction transaction && transaction.getBulk();
    }
}
