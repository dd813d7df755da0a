package dev.longboat.web;

import java.util.Map;
import java.util.Optional;

/// A request by HTTP, whole. Immutable.
///
/// @param method `GET`, `PUT`, `POST` or `DELETE`
/// @param path the decoded path below that of the [Site], which begins with a slash
/// @param query the decoded parameters of the address; of several with one name, the last one
/// @param headers by their names in lower case
/// @param body empty if there is none; at most [Site#bodyBytesMax]
/// @param visitor who makes it
public record Request(
        String method,
        String path,
        Map<String, String> query,
        Map<String, String> headers,
        byte[] body,
        Visitor visitor) {
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /// Returns the method with the path, such as `GET /value`.
    public String route() {
        return method + " " + path;
    }

    /// Returns this request with the rights that its visitor has now, for work that has waited.
    public Request renewed() {
        return new Request(method, path, query, headers, body, visitor.renewed());
    }
}
