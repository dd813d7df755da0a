package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.longboat.grpc.method.RequestKeys;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.StatRequest;
import dev.longboat.proto.v1.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A `SessionRequest`, decoded by hand so that the value of a set is copied only once. Immutable.
///
/// @param more the further requests of its bundle
record SessionItem(long id, Request request, long timeoutMs, boolean cancel, String freshness, List<SessionItem> more) {
    /// The most requests or answers in one message.
    static final int BUNDLE_ITEMS_MAX = 64;

    /// The fewest bytes that a request counts as.
    private static final int REQUEST_BYTES_MIN = 512;

    /// The fewest bytes that a get counts as, because the length of its value is not known before
    /// it is read.
    private static final int GET_BYTES_MIN = 16 << 10;

    SessionItem(long id, Request request) {
        this(id, request, 0, false, "", List.of());
    }

    /// The operation that the request asks for.
    sealed interface Request {
        record Set(SetCommand command) implements Request {}

        record Get(GetRequest get) implements Request {}

        record Delete(DeleteRequest delete) implements Request {}

        record Transact(Transaction transaction) implements Request {}

        record Stat() implements Request {}

        /// No operation, or one that this server does not know.
        record Missing() implements Request {}

        /// The full name of the unary method that does the same.
        default String method() {
            return switch (this) {
                case Set _ -> LongboatGrpc.SERVICE_NAME + "/Set";
                case Get _ -> LongboatGrpc.SERVICE_NAME + "/Get";
                case Delete _ -> LongboatGrpc.SERVICE_NAME + "/Delete";
                case Transact _ -> LongboatGrpc.SERVICE_NAME + "/Transact";
                case Stat _ -> LongboatGrpc.SERVICE_NAME + "/Stat";
                case Missing _ -> LongboatGrpc.SERVICE_NAME + "/Session";
            };
        }

        /// The field of a `SessionResponse` that holds the answer to this operation.
        default int resultField() {
            return switch (this) {
                case Set _ -> SessionResponse.SET_FIELD_NUMBER;
                case Get _ -> SessionResponse.GET_FIELD_NUMBER;
                case Delete _ -> SessionResponse.DELETE_FIELD_NUMBER;
                case Transact _ -> SessionResponse.TRANSACT_FIELD_NUMBER;
                case Stat _ -> SessionResponse.STAT_FIELD_NUMBER;
                case Missing _ -> SessionResponse.ERROR_FIELD_NUMBER;
            };
        }
    }

    /// Returns the bytes in flight that it counts as, if it has this length.
    int counted(int bytes) {
        return Math.max(bytes, request instanceof Request.Get ? GET_BYTES_MIN : REQUEST_BYTES_MIN);
    }

    /// Returns the key for the list of slow calls; empty if there is none.
    ByteString key() {
        return switch (request) {
            case Request.Get(var get) -> RequestKeys.of(get);
            case Request.Transact(var transaction) -> RequestKeys.of(transaction);
            case Request.Set _, Request.Delete _, Request.Stat _, Request.Missing _ -> ByteString.EMPTY;
        };
    }

    static SessionItem decode(CodedInputStream in) throws IOException {
        return decode(in, BUNDLE_ITEMS_MAX - 1);
    }

    private static SessionItem decode(CodedInputStream in, int moreMax) throws IOException {
        List<SessionItem> more = new ArrayList<>(0);
        long id = 0;
        long timeoutMs = 0;
        boolean cancel = false;
        String freshness = "";
        Request request = new Request.Missing();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (field(tag)) {
                case SessionRequest.ID_FIELD_NUMBER -> id = in.readUInt64();
                case SessionRequest.SET_FIELD_NUMBER -> request = new Request.Set(set(in));
                case SessionRequest.GET_FIELD_NUMBER -> request = new Request.Get(message(in, GetRequest.parser()));
                case SessionRequest.DELETE_FIELD_NUMBER ->
                    request = new Request.Delete(message(in, DeleteRequest.parser()));
                case SessionRequest.TRANSACT_FIELD_NUMBER ->
                    request = new Request.Transact(message(in, Transaction.parser()));
                case SessionRequest.STAT_FIELD_NUMBER -> {
                    message(in, StatRequest.parser());
                    request = new Request.Stat();
                }
                case SessionRequest.TIMEOUT_MS_FIELD_NUMBER -> timeoutMs = in.readUInt64();
                case SessionRequest.CANCEL_FIELD_NUMBER -> cancel = in.readBool();
                case SessionRequest.FRESHNESS_FIELD_NUMBER -> freshness = in.readStringRequireUtf8();
                case SessionRequest.MORE_FIELD_NUMBER -> {
                    if (more.size() == moreMax) {
                        throw new InvalidProtocolBufferException(
                                "a bundle has at most " + BUNDLE_ITEMS_MAX + " requests, and no other bundle");
                    }
                    int outer = in.pushLimit(in.readRawVarint32());
                    more.add(decode(in, 0));
                    in.checkLastTagWas(0);
                    in.popLimit(outer);
                }
                default -> {
                    if (!in.skipField(tag)) {
                        return new SessionItem(id, request, timeoutMs, cancel, freshness, more);
                    }
                }
            }
        }
        return new SessionItem(id, request, timeoutMs, cancel, freshness, more);
    }

    /// Returns the number of a field; 0 if it has the wrong type. Protobuf takes such a field for
    /// an unknown one, and so `DecodedSize` has not looked into it.
    private static int field(int tag) {
        int field = WireFormat.getTagFieldNumber(tag);
        int type = field == SessionRequest.ID_FIELD_NUMBER
                        || field == SessionRequest.TIMEOUT_MS_FIELD_NUMBER
                        || field == SessionRequest.CANCEL_FIELD_NUMBER
                ? WireFormat.WIRETYPE_VARINT
                : WireFormat.WIRETYPE_LENGTH_DELIMITED;
        return WireFormat.getTagWireType(tag) == type ? field : 0;
    }

    private static SetCommand set(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        SetCommand command = SetCommand.decode(in);
        in.checkLastTagWas(0);
        in.popLimit(outer);
        return command;
    }

    private static <M extends Message> M message(CodedInputStream in, Parser<M> parser) throws IOException {
        return in.readMessage(DiscardUnknownFieldsParser.wrap(parser), ExtensionRegistryLite.getEmptyRegistry());
    }
}
