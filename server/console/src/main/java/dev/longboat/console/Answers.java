package dev.longboat.console;

import dev.longboat.web.Answer;
import dev.longboat.web.Request;
import java.util.Arrays;
import java.util.Map;

/// Makes the answers of the API, whose bodies are JSON. They must not be cached, unless their
/// headers say otherwise. Immutable; holds no state.
final class Answers {
    static final int OK = 200;
    static final int NOT_MODIFIED = 304;
    static final String JSON = "application/json";

    /// The header that has the revision of an answer that is no document.
    static final String REVISION = "Longboat-Revision";

    private Answers() {}

    static Answer.Bytes document(Object document) {
        return document(document, Map.of());
    }

    static Answer.Bytes document(Object document, Map<String, String> headers) {
        return new Answer.Bytes(OK, JSON, Json.bytes(document), headers);
    }

    /// Whether a client has an answer with this tag already. A proxy that compresses answers
    /// may have marked the tag as a weak one.
    static boolean isHeld(Request request, String tag) {
        return request.header("if-none-match").stream()
                .flatMap(tags -> Arrays.stream(tags.split(",", -1)))
                .map(String::strip)
                .anyMatch(held -> held.equals(tag) || held.equals("W/" + tag));
    }
}
