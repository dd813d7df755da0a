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
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Wraps the messages of unary calls for a [SharedSession], and unwraps them. Holds no state.
final class SessionWire {
    /// A longer message would hold up the others.
    static final int SHORT_BYTES = 16 << 10;

    private SessionWire() {}

    /// Returns null if the request is long, or is a write whose response may have several values.
    /// Unlike a get, the server could not decline that once it knows the length.
    static SessionRequest.@Nullable Builder wrap(Object request) {
        return switch (request) {
            case MessageLite any when any.getSerializedSize() > SHORT_BYTES -> null;
            case GetRequest get -> SessionRequest.newBuilder().setGet(get);
            case SetRequest set
            when !set.getReturnPrevious() -> SessionRequest.newBuilder().setSet(set);
            case DeleteRequest delete
            when !delete.getReturnPrevious() -> SessionRequest.newBuilder().setDelete(delete);
            case Transaction transaction
            when valueCount(transaction) <= 1 -> SessionRequest.newBuilder().setTransact(transaction);
            default -> null;
        };
    }

    /// Whether the response to a request may have a value.
    static boolean returnsValue(SessionRequest.Builder request) {
        return request.hasGet() || (request.hasTransact() && valueCount(request.getTransact()) > 0);
    }

    /// Returns how many values the response may have. A range counts as two.
    private static int valueCount(Transaction transaction) {
        return Math.max(valueCount(transaction.getThenList()), valueCount(transaction.getOtherwiseList()));
    }

    private static int valueCount(List<Operation> branch) {
        int count = 0;
        for (Operation operation : branch) {
            count += switch (operation.getKindCase()) {
                case SET -> operation.getSet().getReturnPrevious() ? 1 : 0;
                case DELETE -> operation.getDelete().getReturnPrevious() ? 1 : 0;
                case GET -> operation.getGet().getKeysOnly() ? 0 : 1;
                case RANGE -> operation.getRange().getCountOnly() ? 0 : 2;
                case TRANSACTION -> valueCount(operation.getTransaction());
                case INCREMENT, DELETE_RANGE, KIND_NOT_SET -> 0;
            };
        }
        return count;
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
