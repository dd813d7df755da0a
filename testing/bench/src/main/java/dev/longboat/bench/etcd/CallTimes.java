package dev.longboat.bench.etcd;

import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;

/// The durations of a series of calls, and the messages of those that were refused. Confined to one
/// thread at a time.
public final class CallTimes {
    private final List<Long> nanos = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();

    /// Adds the time that some work spends in the calls of a client, or its refusal.
    void measure(EtcdKvClient client, Runnable work) {
        long before = client.callNanosTotal();
        try {
            work.run();
            add(client.callNanosTotal() - before);
        } catch (StatusRuntimeException e) {
            refusals.add(String.valueOf(e.getMessage()));
        }
    }

    public void add(long callNanos) {
        nanos.add(callNanos);
    }

    int count() {
        return nanos.size() + refusals.size();
    }

    List<String> refusals() {
        return List.copyOf(refusals);
    }

    /// Returns a percentile by nearest rank, or NaN if no call has succeeded.
    public double millis(int percentile) {
        return nanos.isEmpty()
                ? Double.NaN
                : nanos.stream().sorted().toList().get(Math.ceilDiv(nanos.size() * percentile, 100) - 1) / 1e6;
    }
}
