package dev.longboat.etcd.metrics;

import dev.longboat.calls.Failure;
import dev.longboat.transport.SparseLog;
import io.grpc.Status;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// Counts and logs what is refused for its size or for lack of memory, because etcd's clients often
/// hide such errors behind their retries. Safe for concurrent use.
public final class SizeRefusals {
    /// What was too large.
    public enum Limit {
        REQUEST,
        TRANSACTION,
        RESPONSE,
        MEMORY
    }

    private record Tally(LongAdder count, SparseLog log) {}

    private final Map<Limit, Tally> tallies = new EnumMap<>(Limit.class);

    SizeRefusals() {
        for (Limit limit : Limit.values()) {
            tallies.put(limit, new Tally(new LongAdder(), new SparseLog()));
        }
    }

    /// Notes the failure of a call, if it is about size.
    public void note(String method, Failure failure) {
        switch (failure.reason()) {
            case VALUE_TOO_LARGE, KEY_TOO_LONG -> note(Limit.REQUEST, method, failure.message());
            case TRANSACTION_TOO_LARGE -> note(Limit.TRANSACTION, method, failure.message());
            case ANSWER_TOO_LARGE -> note(Limit.RESPONSE, method, failure.message());
            case OVERLOADED -> note(Limit.MEMORY, method, failure.message());
            default -> note(method, failure.status());
        }
    }

    /// Notes an error of etcd's, if it is about size.
    public void note(String method, Status error) {
        String text = String.valueOf(error.getDescription());
        if (text.endsWith("request is too large")) {
            note(Limit.REQUEST, method, text + " (--etcd-request-max)");
        } else if (text.endsWith("too many operations in txn request")) {
            note(Limit.TRANSACTION, method, text + " (--etcd-txn-max)");
        } else if (text.endsWith("too many requests")) {
            note(Limit.MEMORY, method, text);
        }
    }

    public void note(Limit limit, String method, String why) {
        Tally tally = Objects.requireNonNull(tallies.get(limit));
        tally.count().increment();
        tally.log().warn("the etcd API has refused " + method + ": " + why);
    }

    void writeTo(Exposition out) {
        tallies.forEach((limit, tally) -> out.counter(
                "longboat_etcd_refusals_total{limit=\"" + limit.name().toLowerCase(Locale.ROOT) + "\"}",
                tally.count().sum()));
    }
}
