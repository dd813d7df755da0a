package dev.longboat.web;

import dev.longboat.access.GuardedStore;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;

/// Answers `GET` for `/metrics`, `/health/live`, `/health/ready` and `/health/site`, for programs
/// that watch over the server. Safe for concurrent use.
record Monitoring(Health health, Supplier<Metrics> metrics) {
    static final String TEXT = "text/plain; charset=utf-8";
    static final String LIVE = "/health/live";

    private static final String FIGURES = "text/plain; version=0.0.4; charset=utf-8";
    private static final String METRICS = "/metrics";
    private static final String READY = "/health/ready";
    private static final String SITE = "/health/site";
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    boolean isAboutHealth(Head head) {
        return head.path().equals(LIVE)
                || head.path().equals(READY)
                || head.path().equals(SITE);
    }

    /// Tells how the server is. The answer is short, and this never blocks.
    Answer.Bytes health(Head head) {
        if (!head.isRead()) {
            return wrongMethod();
        }
        return switch (head.path()) {
            case LIVE -> text(OK, TEXT, "live\n");
            case SITE -> verdict("healthy", health.siteTrouble());
            default -> verdict("ready", health.notReady());
        };
    }

    private static Answer.Bytes verdict(String good, String trouble) {
        return trouble.isEmpty()
                ? text(OK, TEXT, good + "\n")
                : text(UNAVAILABLE, TEXT, "not " + good + ": " + trouble + "\n");
    }

    boolean isAboutMetrics(Head head) {
        return head.path().equals(METRICS);
    }

    /// Tells all figures.
    ///
    /// @param store the store as the caller may use it
    Answer.Bytes metrics(Head head, GuardedStore store) {
        if (!head.isRead()) {
            return wrongMethod();
        }
        store.requireReadingAll();
        return text(OK, FIGURES, metrics.get().text());
    }

    private static Answer.Bytes wrongMethod() {
        return Refusal.of(405, "METHOD_NOT_ALLOWED", "only GET and HEAD");
    }

    private static Answer.Bytes text(int status, String type, String text) {
        return new Answer.Bytes(status, type, text.getBytes(StandardCharsets.UTF_8), Map.of());
    }
}
