package dev.longboat.etcd.gateway;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import dev.longboat.calls.Reply;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/// Writes replies and errors in JSON, as etcd's gateway does. Immutable; holds no state.
final class JsonReplies {

    private JsonReplies() {}

    /// Returns a message, which in a stream is a line of its own.
    static byte[] message(Reply reply, Descriptor type, boolean isStream) throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream(reply.bytes() / 2 * 3);
        json.write((isStream ? "{\"result\":" : "").getBytes(StandardCharsets.UTF_8));
        JsonMessage.write(reply, type, json);
        json.write((isStream ? "}\n" : "").getBytes(StandardCharsets.UTF_8));
        return json.toByteArray();
    }

    /// Returns the body of a call that has failed. Clients read each of the three fields.
    static byte[] error(Status status) {
        JsonObject error = new JsonObject();
        error.addProperty("error", text(status));
        error.addProperty("code", status.getCode().value());
        error.addProperty("message", text(status));
        return error.toString().getBytes(StandardCharsets.UTF_8);
    }

    /// Returns the last line of a stream that has failed.
    static byte[] streamError(Status status) {
        JsonObject error = new JsonObject();
        error.addProperty("grpc_code", status.getCode().value());
        error.addProperty("http_code", http(status).code());
        error.addProperty("message", text(status));
        error.addProperty("http_status", http(status).reasonPhrase());
        JsonObject line = new JsonObject();
        line.add("error", error);
        return (line + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static String text(Status status) {
        return Objects.requireNonNullElse(
                status.getDescription(), status.getCode().name());
    }

    /// Returns the status of HTTP that stands for one of gRPC.
    static HttpResponseStatus http(Status status) {
        return switch (status.getCode()) {
            case OK -> HttpResponseStatus.OK;
            case INVALID_ARGUMENT, OUT_OF_RANGE -> HttpResponseStatus.BAD_REQUEST;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case CANCELLED -> HttpResponseStatus.REQUEST_TIMEOUT;
            case ALREADY_EXISTS, ABORTED -> HttpResponseStatus.CONFLICT;
            case FAILED_PRECONDITION -> HttpResponseStatus.PRECONDITION_FAILED;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case UNKNOWN, INTERNAL, DATA_LOSS -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case DEADLINE_EXCEEDED -> HttpResponseStatus.GATEWAY_TIMEOUT;
        };
    }
}
