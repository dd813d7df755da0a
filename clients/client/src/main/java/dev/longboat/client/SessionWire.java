package dev.longboat.client;

import com.google.protobuf.MessageLite;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.TransactResponse;
import dev.longboat.proto.v1.Transaction;
import org.jspecify.annotations.Nullable;

/// Wraps the messages of unary calls for a [SharedSession], and unwraps them. Holds no state.
final class SessionWire {
    private static final int REQUEST_BYTES_MAX = 16 << 10;

    private SessionWire() {}

    /// Returns null if the request is long, or is a write whose response may be. Unlike a get, the
    /// server could not decline that once it knows the length.
    static SessionRequest.@Nullable Builder wrap(Object request) {
        return switch (request) {
            case MessageLite any when any.getSerializedSize() > REQUEST_BYTES_MAX -> null;
            case GetRequest get -> SessionRequest.newBuilder().setGet(get);
            case SetRequest set
            when !set.getReturnPrevious() -> SessionRequest.newBuilder().setSet(set);
            case DeleteRequest delete
            when !delete.getReturnPrevious() -> SessionRequest.newBuilder().setDelete(delete);
            case Transaction transaction
            when !returnsValues(transaction) -> SessionRequest.newBuilder().setTransact(transaction);
            default -> null;
        };
    }

    private static boolean returnsValues(Transaction transaction) {
        return transaction.getThenList().stream().anyMatch(SessionWire::returnsValues)
                || transaction.getOtherwiseList().stream().anyMatch(SessionWire::returnsValues);
    }

    private static boolean returnsValues(Operation operation) {
        return switch (operation.getKindCase()) {
            case SET -> operation.getSet().getReturnPrevious();
            case DELETE -> operation.getDelete().getReturnPrevious();
            case GET -> !operation.getGet().getKeysOnly();
            case RANGE -> !operation.getRange().getCountOnly();
            case TRANSACTION -> returnsValues(operation.getTransaction());
            case DELETE_RANGE, KIND_NOT_SET -> false;
        };
    }

    /// Returns the answer of a put, a delete or a transaction as a session would have got it.
    static SessionResponse wrapAnswer(Object answer) {
        SessionResponse.Builder response = SessionResponse.newBuilder();
        return switch (answer) {
            case SetResponse set -> response.setSet(set).build();
            case DeleteResponse delete -> response.setDelete(delete).build();
            default -> response.setTransact((TransactResponse) answer).build();
        };
    }

    /// Returns the result that belongs to a request, or null if the response has none.
    static @Nullable Object unwrap(Object request, SessionResponse response) {
        return switch (request) {
            case GetRequest unused when response.hasGet() -> response.getGet();
            case SetRequest unused when response.hasSet() -> response.getSet();
            case DeleteRequest unused when response.hasDelete() -> response.getDelete();
            case Transaction unused when response.hasTransact() -> response.getTransact();
            default -> null;
        };
    }
}
