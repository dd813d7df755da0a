package dev.longboat.console;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.web.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The headers of HTTP that make a request conditional, or change what its body means. Each is
/// obeyed or refused. Immutable; holds no state.
final class Preconditions {
    private static final String IF_MATCH = "if-match";
    private static final String IF_NONE_MATCH = "if-none-match";
    private static final Set<String> WRITES_OF_A_KEY =
            Set.of("PUT /value", "PUT /value/raw", "DELETE /value", "DELETE /value/raw");

    /// Thrown when a key is not as a header demands. Nothing was done.
    static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FailedException(String message) {
            super(message);
        }
    }

    private Preconditions() {}

    /// Refuses the headers that a call would ignore.
    static void refuseOthers(String route, Request request) {
        boolean isRead = request.method().equals("GET");
        request.headers().forEach((name, value) -> {
            if (name.equals("if") || name.startsWith("if-")) {
                if (!(isRead ? allowsWholeAnswer(name, value) : isObeyed(route, name, value))) {
                    throw Json.malformed(route + " cannot obey the header " + name + "; a write of one key takes"
                            + " If-Match: *, If-None-Match: * and if_revision, and a transaction has conditions");
                }
            } else if (name.equals("content-range")
                    || (name.equals("content-encoding") && !value.equalsIgnoreCase("identity"))) {
                throw Json.malformed(route + " cannot obey the header " + name + "; send the whole body as it is");
            }
        });
    }

    /// Caches send these headers, and HTTP lets a server answer each of them in full.
    private static boolean allowsWholeAnswer(String name, String value) {
        return name.equals("if-modified-since")
                || name.equals("if-range")
                || (name.equals(IF_NONE_MATCH) && !value.equals("*"));
    }

    private static boolean isObeyed(String route, String name, String value) {
        return WRITES_OF_A_KEY.contains(route)
                && (name.equals(IF_MATCH) || name.equals(IF_NONE_MATCH))
                && value.equals("*");
    }

    /// Returns what the headers demand of a key that is written.
    static List<Condition> on(Key key, Request request) {
        List<Condition> conditions = new ArrayList<>();
        request.header(IF_MATCH).ifPresent(_ -> conditions.add(Condition.on(key).exists()));
        request.header(IF_NONE_MATCH)
                .ifPresent(_ -> conditions.add(Condition.on(key).isAbsent()));
        return conditions;
    }

    /// Fails if a header is the reason why a key was not written.
    static void check(Request request, boolean exists) {
        if (request.header(exists ? IF_NONE_MATCH : IF_MATCH).isPresent()) {
            throw new FailedException("nothing was done, because the key " + (exists ? "exists" : "does not exist"));
        }
    }
}
