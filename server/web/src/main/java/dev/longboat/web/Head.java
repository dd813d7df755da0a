package dev.longboat.web;

import dev.longboat.api.internal.Utf8;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import reactor.netty.http.server.HttpServerRequest;

/// The decoded head of a request. Immutable.
///
/// @param method such as `GET`, which also stands for `HEAD`
/// @param path begins with a slash
/// @param query the parameters of the address; of several with one name, the last one
/// @param headers by their names in lower case
record Head(String method, String path, Map<String, String> query, Map<String, String> headers) {
    private static final int PARAMETERS_MAX = 100;
    private static final int HEADERS_MAX = 200;
    private static final Pattern RAW_BYTE = Pattern.compile("[\\x80-\\xff]");

    /// Reads the head of a request.
    ///
    /// @throws RefusedException when it has too many headers, or its address cannot be decoded
    static Head of(HttpServerRequest request) {
        if (request.requestHeaders().size() > HEADERS_MAX) {
            throw new RefusedException(
                    ErrorReason.MESSAGE_MALFORMED, "the request has more than " + HEADERS_MAX + " headers");
        }
        Map<String, String> headers = new HashMap<>();
        for (Map.Entry<String, String> header : request.requestHeaders()) {
            headers.merge(
                    header.getKey().toLowerCase(Locale.ROOT), header.getValue(), (one, more) -> one + ", " + more);
        }
        String method = request.method().name();
        try {
            String address = percentEncoded(request.uri());
            return new Head(
                    method.equals("HEAD") ? "GET" : method,
                    new QueryStringDecoder(address).path(),
                    query(address),
                    Map.copyOf(headers));
        } catch (IllegalArgumentException e) {
            throw new RefusedException(
                    ErrorReason.MESSAGE_MALFORMED, "the address of the request cannot be decoded: " + e.getMessage());
        }
    }

    /// Refuses what might name another key than the caller means: a parameter with two values, or
    /// one that is not UTF-8. Netty would replace such bytes, so it is asked for Latin-1.
    private static Map<String, String> query(String address) {
        Map<String, String> query = new HashMap<>();
        new QueryStringDecoder(address, StandardCharsets.ISO_8859_1, true, PARAMETERS_MAX, true)
                .parameters()
                .forEach((name, values) -> {
                    if (!values.stream().allMatch(values.getFirst()::equals)) {
                        throw new IllegalArgumentException(name + " is given twice");
                    }
                    query.put(
                            name,
                            Utf8.decode(values.getFirst().getBytes(StandardCharsets.ISO_8859_1))
                                    .orElseThrow(() -> new IllegalArgumentException(
                                            name + " is not UTF-8; use key_base64 or prefix_base64 for such keys")));
                });
        return Map.copyOf(query);
    }

    /// Encodes the bytes beyond ASCII, which curl sends as they are in a query. Netty gives each as
    /// a character of Latin-1, and so they would not be decoded as UTF-8.
    private static String percentEncoded(String address) {
        return RAW_BYTE.matcher(address)
                .replaceAll(raw -> "%" + Integer.toHexString(raw.group().charAt(0)));
    }

    /// Returns a header; an empty text if it is missing.
    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    boolean isRead() {
        return method.equals("GET");
    }

    /// Whether the body is what the client means, and neither a packed form nor a part of that.
    boolean hasPlainBody() {
        return isAtMost("content-encoding", "identity")
                && isAtMost("transfer-encoding", "chunked")
                && header("content-range").isEmpty();
    }

    private boolean isAtMost(String name, String value) {
        return header(name).isEmpty() || header(name).equalsIgnoreCase(value);
    }
}
