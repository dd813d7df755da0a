package dev.longboat.client;

import java.util.Arrays;

/// Whether a client sends its small gets, puts, deletes and commits over one session for each
/// server. That is faster than a gRPC call for each, and means the same. A server that does not
/// offer it gets unary calls. Immutable.
///
/// The system property `longboat.multiplexing` (`auto`, `always` or `never`) chooses for clients
/// whose program does not.
public enum Multiplexing {
    /// The default. A session is opened in the background once calls are frequent.
    AUTO,

    /// The first call opens a session, and waits for it.
    ALWAYS,

    /// Every call is a gRPC call of its own, as a proxy needs it that routes or traces each.
    NEVER;

    static final String PROPERTY = "longboat.multiplexing";

    /// Returns what the system property says.
    static Multiplexing configured() {
        String name = System.getProperty(PROPERTY, "auto");
        return Arrays.stream(values())
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the system property " + PROPERTY + " must be auto, always or never, not '" + name + "'"));
    }
}
