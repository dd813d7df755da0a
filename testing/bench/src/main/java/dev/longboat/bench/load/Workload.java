package dev.longboat.bench.load;

import java.util.Locale;

/// What a load does to a store: which pairs it uses, how often it reads, with how many clients and
/// how fast. All experiments use this model. Immutable.
///
/// @param pairs how many pairs there are, loaded before
/// @param keyBytes the length of a key
/// @param valueBytes the length of a value
/// @param readPercent how many of a hundred operations are reads
/// @param distribution how pairs are chosen
/// @param clients how many clients there are, each with a connection of its own
/// @param inFlight how many operations a client has under way at once, if its door allows several
/// @param perSecond how many operations of all clients together are due in a second, in an open
///     loop, where the latency of an operation counts from when it was due; 0 for a closed loop,
///     where a client begins the next operation when the last one is answered
/// @param operations after how many operations of all clients a run ends; 0 for no such limit
/// @param seed the seed for all random choices
public record Workload(
        long pairs,
        int keyBytes,
        int valueBytes,
        int readPercent,
        Distribution distribution,
        int clients,
        int inFlight,
        double perSecond,
        long operations,
        long seed) {
    public Workload {
        check("pairs", pairs, 1, Long.MAX_VALUE);
        check("keyBytes", keyBytes, Dataset.KEY_BYTES_MIN, 65_535);
        check("valueBytes", valueBytes, Long.BYTES, 1 << 30);
        check("readPercent", readPercent, 0, 100);
        check("clients", clients, 1, 10_000);
        check("inFlight", inFlight, 1, 100_000);
        check("operations", operations, 0, Long.MAX_VALUE);
        if (!(perSecond >= 0)) {
            throw new IllegalArgumentException("perSecond is " + perSecond + ", and must not be below 0");
        }
    }

    /// Returns a workload in which one client reads pairs with keys of 128 bytes, uniformly and in
    /// a closed loop.
    public static Workload of(long pairs, int valueBytes) {
        return new Workload(pairs, 128, valueBytes, 100, Distribution.UNIFORM, 1, 1, 0, 0, 1);
    }

    public Workload withReadPercent(int percent) {
        return new Workload(
                pairs, keyBytes, valueBytes, percent, distribution, clients, inFlight, perSecond, operations, seed);
    }

    public Workload withDistribution(Distribution other) {
        return new Workload(
                pairs, keyBytes, valueBytes, readPercent, other, clients, inFlight, perSecond, operations, seed);
    }

    public Workload withClients(int count) {
        return new Workload(
                pairs, keyBytes, valueBytes, readPercent, distribution, count, inFlight, perSecond, operations, seed);
    }

    public Workload withInFlight(int count) {
        return new Workload(
                pairs, keyBytes, valueBytes, readPercent, distribution, clients, count, perSecond, operations, seed);
    }

    public Workload withPerSecond(double rate) {
        return new Workload(
                pairs, keyBytes, valueBytes, readPercent, distribution, clients, inFlight, rate, operations, seed);
    }

    public Workload withOperations(long count) {
        return new Workload(
                pairs, keyBytes, valueBytes, readPercent, distribution, clients, inFlight, perSecond, count, seed);
    }

    /// Returns the workload that loads a store: it writes every pair once, in order.
    public Workload loading(int byClients) {
        return withReadPercent(0)
                .withDistribution(Distribution.ONCE)
                .withClients(byClients)
                .withPerSecond(0)
                .withOperations(pairs);
    }

    /// Returns the pairs of this workload.
    public Dataset dataset() {
        return new Dataset("bench/", pairs, keyBytes, valueBytes);
    }

    boolean isOpenLoop() {
        return perSecond > 0;
    }

    /// Returns a text such as `4 KiB, 50 % reads, 8 clients`.
    public String summary() {
        return Bytes.text(valueBytes) + ", " + readPercent + " % reads, " + clients
                + (clients == 1 ? " client" : " clients")
                + (distribution == Distribution.UNIFORM ? "" : ", " + distribution)
                + (isOpenLoop() ? String.format(Locale.ROOT, ", %.0f/s due", perSecond) : "");
    }

    private static void check(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " is " + value + ", not in " + min + ".." + max);
        }
    }
}
