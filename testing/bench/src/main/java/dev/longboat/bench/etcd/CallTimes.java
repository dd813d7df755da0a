package dev.longboat.bench.etcd;

import java.util.ArrayList;
import java.util.List;

/// The durations of a series of calls. Confined to one thread at a time.
final class CallTimes {
    private final List<Long> nanos = new ArrayList<>();

    void add(long callNanos) {
        nanos.add(callNanos);
    }

    /// Returns a percentile by nearest rank; 0 if there was no call.
    double millis(int percentile) {
        return nanos.isEmpty()
                ? 0
                : nanos.stream().sorted().toList().get(Math.ceilDiv(nanos.size() * percentile, 100) - 1) / 1e6;
    }
}
