package dev.longboat.grpc.method;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.proto.v1.WatchRequest;

/// Finds the key that a request is about, for the list of slow calls. Immutable; holds no state.
public final class RequestKeys {
    private RequestKeys() {}

    /// Returns the key or the prefix that a message names; empty if it names none.
    public static ByteString of(Object message) {
        return switch (message) {
            case ByteString named -> named;
            case GetRequest get -> get.getKey();

            case Transaction transaction -> firstSet(transaction);

            case RangeRequest range -> range.getPrefix();
            case WatchRequest watch -> watch.hasKey() ? watch.getKey() : watch.getPrefix();
            case HistoryRequest history -> history.getKey();
            default -> ByteString.EMPTY;
        };
    }

    private static ByteString firstSet(Transaction transaction) {
        return transaction.getThenCount() == 0
                ? ByteString.EMPTY
                : transaction.getThen(0).getSet().getKey();
    }
}
